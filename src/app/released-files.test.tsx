// @vitest-environment happy-dom
// @module-tag slow
// The files and links of every release open with the content that the release showed.
import { readdirSync } from 'node:fs';
import { act } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseLesson } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { scenarioUpToLessonStop } from '../addons/classroom/lessons/model/stop-scenario.ts';
import { parseFragment } from '../base/url-fragment.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { markRunSaved } from '../ui/state/runs/unsaved-changes.ts';
import { closePage, renderPage } from './page-testing.tsx';
import { contentOf, readReleasedContent, readReleasedFile, RELEASED_FILES_FOLDER, type RunContent } from './released-files-testing.ts';
import { navigate } from './router.ts';
import { setCopy } from '../ui/state/documents/copies.ts';

beforeAll(() => renderPage('cluster 3'));
afterAll(closePage);

const readContent = async (): Promise<RunContent> => contentOf(useRunState.getState().run!, await engine.request('digest'));

describe.each(readdirSync(RELEASED_FILES_FOLDER))('release %s', (release) => {
  const content = readReleasedContent(release);

  it.each((['run', 'assignment', 'submission'] as const).filter((kind) => kind in content))('opens the %s', async (kind) => {
    markRunSaved();
    const file = new File([readReleasedFile(release, `${kind}.synod`)], `${kind}.synod`);
    expect(await act(() => openTraceFile(file))).toMatchObject({ ok: true });
    await act(() => engine.request('seek', { event: content[kind]!.event }));
    expect(await readContent()).toEqual(content[kind]);
  });

  it('opens the link', async () => {
    // The link would otherwise continue the run of its file.
    for (const { id } of await engine.request('runs')) setCopy(id, null);
    markRunSaved();
    await act(() => navigate(parseFragment(readReleasedFile(release, 'link.txt').trim())));
    await expect.poll(readContent).toEqual(content.link);
  });

  if (content.lesson !== undefined)
    it('opens the lesson', async () => {
      const text = readReleasedFile(release, 'lesson.md');
      // The upgrade step of the changelog. Nothing in these files tells them from a lesson for the current engine.
      const { lesson, errors } = parseLesson(release === '5eccacf' ? text.replace('- Speed', '- Engine: 4\n- Speed') : text);
      expect(errors).toEqual([]);
      const { ask } = content.run.bookmarks[0]!.question!;
      expect(lesson!.stops.map(({ question }) => question?.ask)).toContain(ask);
      for (const { title, ...position } of content.lesson!) {
        const stop = lesson!.stops.findIndex((each) => each.title === title);
        await act(() => engine.request('open-scenario', { title, scenario: scenarioUpToLessonStop(lesson!, stop) }));
        expect(await engine.request('digest')).toMatchObject(position);
      }
    });
});

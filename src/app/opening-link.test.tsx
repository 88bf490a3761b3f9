// @vitest-environment happy-dom
// @module-tag slow
// A link never shows another run while it opens. The tests record every change of the page, so they do not depend on timing.
import { act, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { formatLessonFragment } from '../addons/classroom/lessons/state/lesson-links.ts';
import { parseFragment } from '../base/index.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { compressLinkPayload } from '../ui/state/sharing/share-link.ts';
import { useUserLessons } from '../ui/state/content/user-lessons.ts';
import { useOpeningLink } from './opening-link.ts';
import { closePage, openScenario, renderPage, settle } from './page-testing.tsx';
import { navigate } from './router.ts';

const readPage = (): string =>
  `${document.querySelector('.shell-opening')?.textContent ?? ''}${document.querySelector('.shell-run-title')!.textContent}`;

/** Returns the titles that the page shows from the moment at which it follows the link. */
async function follow(fragment: string): Promise<string[]> {
  const shown: string[] = [];
  const record = (): void => void (shown.at(-1) !== readPage() && shown.push(readPage()));
  const observer = new MutationObserver(record);
  let opened: Promise<unknown>;
  act(() => void (opened = navigate(parseFragment(fragment))));
  record();
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  await opened!;
  await waitFor(() => expect(useOpeningLink.getState().isOpening).toBe(false));
  await settle();
  observer.disconnect();
  return shown;
}

beforeAll(async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  await renderPage('cluster 3');
  useUserLessons.setState({ loaded: true });
});
beforeEach(() => openScenario('cluster 3', 'guided'));
afterAll(closePage);

it('shows only “Opening…” before a scenario', async () => {
  expect(await follow('#world=failover')).toEqual(['Opening…', 'A leader failover, step by step']);
});

it('shows only “Opening…” before a run that the link contains', async () => {
  await act(() => engine.request('open-scenario', { title: 'The linked run', scenario: 'cluster 5' }));
  const trace = await compressLinkPayload((await engine.request('save')).text);
  await openScenario('cluster 3', 'guided');
  expect(await follow(`#trace=${trace}`)).toEqual(['Opening…', 'The linked run']);
});

it('shows only “Opening…” before a lesson', async () => {
  const fragment = await formatLessonFragment('# The linked lesson\n\n## Five nodes\n\n```scenario\ncluster 5\n```\n\nCount the nodes.');
  expect(await follow(`#${fragment}`)).toEqual(['Opening…', 'The linked lesson']);
});

it.each(['#world=no-such-run', '#trace=!', '#lesson=no-such-lesson', '#course=no-such-item'])(
  'shows the open run again if %s fails',
  async (link) => {
    expect(await follow(link)).toEqual(['Opening…', 'A test run']);
  },
);

it('keeps the open run in view for a link to one of its events', async () => {
  expect(await follow('#world=a-test-run&event=0')).toEqual(['A test run']);
});

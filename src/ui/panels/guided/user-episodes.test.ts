// @module-tag slow
import { describe, expect, it } from 'vitest';
import { sequenceAround } from '../../../core/view/board/sequence.ts';
import { openStory, pressNextUntil, storyOf } from '../../../runtime/host/actions/story-testing.ts';
import type { HostTestPage } from '../../../runtime/host/testing.ts';
import { groupByEpisode, withChapters } from './episode-layout.ts';

function listTitles(page: HostTestPage): string[] {
  const { earlier, current, later } = sequenceAround(page.frame.frame, []);
  return withChapters(groupByEpisode([...earlier, current!, ...later]), storyOf(page).chapters).map(({ title }) => title);
}

describe.each(['five-chapters', 'raft-five-chapters'])('the episodes of %s', (id) => {
  async function openAt(kind: string): Promise<HostTestPage> {
    const page = await openStory(id);
    await pressNextUntil(page, (step) => step.kind === 'request');
    await pressNextUntil(page, (step) => step.kind === kind);
    return page;
  }

  it('name a failover that the user causes during the chapter about writes', async () => {
    const page = await openAt('vote');
    await page.request('run-script', { script: 'crash-leader' });
    await pressNextUntil(page, ({ kind }) => kind === 'elected');
    expect(listTitles(page)).toEqual(['Election', 'Three writes', 'Failover', 'Your writes', 'The rest of the story']);
  });

  it('stay those of the story if the user only drops a message', async () => {
    const page = await openAt('propose');
    const titles = listTitles(page);
    await page.request('input', { input: { kind: 'drop', flight: page.frame.frame.board!.step!.messages![0]!.id } });
    await pressNextUntil(page, ({ kind }) => kind === 'answered');
    expect(listTitles(page)).toEqual(titles);
  });

  it('name further writes by their command', async () => {
    const page = await openAt('summary');
    await page.request('run-script', { script: 'send' });
    expect(listTitles(page).slice(1, 3)).toEqual(['Three writes', 'You send x=4']);
    await pressNextUntil(page, ({ kind }) => kind === 'answered');
    await page.request('run-script', { script: 'send' });
    expect(listTitles(page)).toEqual(['Election', 'Three writes', 'Your writes', 'The rest of the story']);
  });
});

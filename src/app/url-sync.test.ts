import { describe, expect, it } from 'vitest';
import type { Frame } from '../core/view/frame.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
import { setUrlParam, useDialogFragments } from '../ui/state/sharing/url-params.ts';
import { formatPageAddress, formatPageHash, formatPageTitle } from './url-sync.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { setEmbedMode, useUiState } from '../ui/state/ui-state.ts';

describe('page URL', () => {
  it.each([
    ['The leader dies', false, false, null, '#world=the-leader-dies&event=1204'],
    ['A', true, true, null, '#world=a&event=1204&now&embed'],
    ['合意', false, false, null, '#event=1204'],
    ['A', true, false, 'protocol=raft; from 3', '#world=a&event=1204&now&what-if=protocol%3Draft%3B%20from%203'],
  ])('has only the title %s for a run that is not stored', (title, live, embed, whatIf, hash) => {
    useRunState.setState({ run: { title, bookmarks: [], storage: { kind: 'memory' } } as never, frame: { event: 1204 } as Frame, live });
    setEmbedMode(embed);
    setUrlParam('what-if', whatIf);
    expect(formatPageHash()).toBe(hash);
  });
});

describe('address bar', () => {
  it.each([
    ['gaps', null, '#lesson=gaps&step=3'],
    ['gaps', 'keys', '#lesson=gaps&step=3'],
    ['gaps', 'exercise', '#practise=leader&seed=7'],
    ['own-1', null, null],
    ['', null, null],
  ] as const)('in the lesson "%s" with the dialog %s shows %s', (lesson, dialog, address) => {
    useUiState.setState({ lesson, dialog, lessonAt: { stop: 2, place: null, left: null }, embed: false });
    useDialogFragments.setState({ exercise: 'practise=leader&seed=7' });
    expect(formatPageAddress()).toBe(address);
  });
});

describe('page title', () => {
  it('contains the run title, and the time and event unless the run plays', () => {
    const frame = { at: 412_386, event: 1204 } as Frame;
    const run = { title: 'The leader dies' } as RunViewModel;
    expect(formatPageTitle({ frame, run, playing: false })).toBe(
      'The leader dies · 412.386 ms, event 1,204 · Synod: a Multi-Paxos and Raft simulator',
    );
    expect(formatPageTitle({ frame, run, playing: true })).toBe('The leader dies · Synod: a Multi-Paxos and Raft simulator');
    expect(formatPageTitle({ frame: null, run: null, playing: false })).toBe('Synod: a Multi-Paxos and Raft simulator');
  });
});

import { beforeEach, expect, it } from 'vitest';
import { withNotation } from '../../../../base/index.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import {
  editAssignmentDraft,
  listChangedOptions,
  printDraft,
  findVoidingChange,
  markDraftShared,
  planVariants,
  startAssignmentDraft,
  useAssignmentDraft,
} from './assignment-draft.ts';
import { restartAssignmentDraft } from './draft-start.ts';
import { toBookmarkViewModel } from '../../../../runtime/host/queries/bookmark-view-model.ts';

const BUILT_IN =
  'Why?\n\ngoal leader n3\npoints 3\nanswer-points 2\nhint Look.\nallow crashes by-hand\nsolvers off\nvariants built-in:five-logs\nstudent-id login';
const bookmarks = [
  { branch: 1, event: 10, at: 100, title: 'First', text: 'A private note', explanation: 'First question' },
  { branch: 1, event: 20, at: 200, title: 'Second', text: 'A private note', explanation: 'Second question' },
  { branch: 1, event: 30, at: 300, title: 'Third', text: BUILT_IN },
].map(toBookmarkViewModel);

function openEditorAt(event: number): ReturnType<typeof useAssignmentDraft.getState> {
  const branches = [{ id: 1, parent: null, forkEvent: 0, tipEvent: 99, current: true }];
  useRunState.setState({
    run: { session: 's', title: 'Run', bookmarks, branches } as never,
    frame: { event, at: 10 * event, config: { switches: [] } } as never,
  });
  startAssignmentDraft(`key ${event}`);
  return useAssignmentDraft.getState();
}

beforeEach(() => useAssignmentDraft.setState(useAssignmentDraft.getInitialState()));

it('takes the title and the question from the bookmark at which the editor opens', () => {
  expect(openEditorAt(20)).toMatchObject({ title: 'Second', question: 'Second question' });
  expect(openEditorAt(10)).toMatchObject({ title: 'First', question: 'First question' });
  expect(openEditorAt(11)).toMatchObject({ title: 'Run', question: '' });
});

it('keeps an edited draft when the starting point moves', () => {
  openEditorAt(10);
  editAssignmentDraft({ question: 'Edited' });
  expect([openEditorAt(10).question, openEditorAt(12).question]).toEqual(['Edited', 'Edited']);
});

it('replaces unshared edits with a bookmark only when the teacher starts over', () => {
  openEditorAt(10);
  editAssignmentDraft({ question: 'Edited' });
  expect(openEditorAt(20).question).toBe('Edited');
  const undo = restartAssignmentDraft();
  expect(useAssignmentDraft.getState().question).toBe('Second question');
  undo();
  expect(useAssignmentDraft.getState().question).toBe('Edited');
});

it('keeps the variants of an edited assignment, and checks them again if the task gets harder', () => {
  const draft = openEditorAt(30);
  expect(printDraft(draft)).toBe(BUILT_IN);
  const allowed = ['loss', ...draft.allowed!];
  expect([printDraft({ ...draft, allowed }), planVariants({ ...draft, allowed }).kind]).toEqual([
    BUILT_IN.replace('by-hand', 'loss by-hand'),
    'keep',
  ]);
  for (const change of [{ within: 1_000 }, { allowed: ['crashes'] }, { goals: [{ condition: 'leader n2', points: 1 }] }]) {
    const edited = { ...draft, ...change, checkedVariants: 'on' };
    expect(printDraft(edited)).toMatch(/^variants built-in:five-logs$/m);
    expect([planVariants(edited).kind, findVoidingChange(edited)]).toEqual(['recheck', null]);
  }
});

it('names the change that stops earlier submissions from counting, and keeps the variants when it is taken back', () => {
  const draft = openEditorAt(30);
  const changes = [{ replacesVariants: true }, { hasVariants: false }, { kind: 'levels' }] as const;
  expect(changes.map((change) => findVoidingChange({ ...draft, ...change }))).toEqual(['new-variants', 'variants-off', 'task']);
  editAssignmentDraft({ title: 'Corrected' });
  const moved = openEditorAt(31);
  expect([findVoidingChange(moved), printDraft(moved)]).toEqual(['start', expect.stringMatching(/^variants on$/m)]);
  expect(printDraft(openEditorAt(30))).toBe(BUILT_IN);
});

it('keeps the variants with which the draft was shared', () => {
  openEditorAt(11);
  editAssignmentDraft({ goals: [{ condition: 'leader', points: 1 }] });
  markDraftShared(printDraft({ ...useAssignmentDraft.getState(), checkedVariants: 'nodes:123,231' }), 'key 11', 'document');
  editAssignmentDraft({ within: 5_000 });
  expect(printDraft({ ...openEditorAt(11), checkedVariants: 'on' })).toMatch(/^variants nodes:123,231$/m);
});

it('locks every setting of a new assignment, and asks for one kind of ID', () => {
  const draft = { ...openEditorAt(10), goals: [{ condition: 'leader', points: 1 }] };
  expect(printDraft(draft)).toMatch(/^allow commands elections crashes partitions messages\n.*^student-id email$/ms);
  expect(printDraft({ ...draft, allowed: [], studentIdKind: 'any' })).toMatch(/allow nothing\nsolvers off\nvariants on$/);
});

it('stores the notation’s node names as the names that variants rename, unless they may be ordinary words', () => {
  const draft = { ...openEditorAt(10), goals: [{ condition: 'leader', points: 1 }] };
  const stored = (names: string, question: string): string =>
    withNotation({ names }, () => printDraft({ ...draft, question, hints: question })).replace(/\n[^]*hint (.*)[^]*/, '|$1');
  expect(stored('S1', 'S3 has 2.S5 and x=S1. GPS1')).toBe('n3 has 2.n5 and x=S1. GPS1|n3 has 2.n5 and x=S1. GPS1');
  expect(stored('Ann,Bob', 'Bob’s vote')).toBe('n2’s vote|n2’s vote');
  expect([stored('A', 'A leader'), stored('leader,a', 'a leader')]).toEqual(['A leader|A leader', 'a leader|a leader']);
});

it('names the folded options that differ from their defaults', () => {
  const blank = openEditorAt(11);
  expect(listChangedOptions({ ...blank, hints: '\n', allowed: blank.allowed!.toReversed() })).toEqual([]);
  const changed = { ...blank, within: 5_000, hasVariants: false, allowsSolvers: true, isWarmUp: true };
  expect(listChangedOptions(changed)).toEqual(['time limit', 'variants', 'solvers', 'warm-up']);
  expect(listChangedOptions({ ...changed, kind: 'levels', hints: 'Look.' })).toEqual(['hints']);
  expect(listChangedOptions(openEditorAt(30))).toEqual(['allowed actions', 'hints', 'points for the written answer']);
});

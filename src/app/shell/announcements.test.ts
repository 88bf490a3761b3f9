// Tests screen reader announcements with synthetic view data.
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { queueAnnouncement, useAnnouncements } from '../../ui/state/page/announcements.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { DEFAULT_CONFIG } from '../../core/sim/config/config.ts';
import type { Frame } from '../../core/view/frame.ts';
import type { RunViewModel } from '../../runtime/host/protocol.ts';
import { announceRunChange, announceSelection, type AnnouncedRunState } from './announcements.ts';

const frame = (event: number, leader: number | null, commitIndex: number, sentence = `Event ${event}.`): Frame =>
  ({
    event,
    sentence,
    leader: leader === null ? null : { node: leader, ballot: { round: leader, node: leader, text: `${leader}.n${leader}` } },
    log: { first: 1, commitIndex, truth: Array.from({ length: 20 }, (_, i) => ({ text: `x=${i + 1}` })), gaps: [] },
    nodes: [],
    flights: [
      { id: 7, arrivesAt: 30, from: 1, to: 2, label: 'Accept 3 x=3', content: { detail: null }, duplicate: false },
      { id: 8, arrivesAt: 10, from: 1, to: 3, label: 'Accept 3 x=3', content: { detail: null }, duplicate: false },
    ],
    violation: null,
  }) as unknown as Frame;
const run = (marks: readonly [number, string, string][] = []): RunViewModel =>
  ({
    session: 's',
    branches: [{ id: 1, current: true }],
    bookmarks: [],
    marks: marks.map(([event, kind, text]) => ({ event, kind, text, at: event, actor: 1 })),
  }) as unknown as RunViewModel;

let now: AnnouncedRunState = { frame: null, run: null, playing: false, speed: 1, tempo: null };
function updateState(next: Partial<AnnouncedRunState>): void {
  const before = now;
  now = { ...now, ...next };
  announceRunChange(now, before);
}
/** The live region keeps only the latest announcements. */
const spoken: string[] = [];
useAnnouncements.subscribe(({ said }) => spoken.push(said.at(-1)!.text));
const announcements = (): readonly string[] => spoken;

beforeAll(() => void vi.useFakeTimers());
beforeEach(() => {
  now = { frame: null, run: run(), playing: false, speed: 1, tempo: null };
  updateState({ frame: frame(10, 1, 2) });
  vi.advanceTimersByTime(60_000);
  spoken.length = 0;
});

it('while stepping, announces each event without repeating what its description says', () => {
  updateState({ frame: frame(11, 1, 3, 'n1 now knows that x=3 is chosen in slot 3.') });
  vi.advanceTimersByTime(10_000);
  updateState({ frame: frame(12, 2, 3, 'n2 becomes the leader of ballot 2.n2.') });
  vi.advanceTimersByTime(10_000);
  expect(announcements()).toEqual(['n1 now knows that x=3 is chosen in slot 3.', 'n2 becomes the leader of ballot 2.n2.']);
});

it('after a jump, also announces the leader and the newly chosen slots', () => {
  updateState({ frame: frame(40, 2, 6) });
  vi.advanceTimersByTime(10_000);
  expect(announcements()).toEqual(['n2 leads ballot 2.n2. Slots 3 to 6 are chosen. Event 40.']);
});

it('while playing, announces a crash and the new leader but no routine events', () => {
  updateState({ playing: true });
  vi.advanceTimersByTime(3_000);
  updateState({ frame: frame(20, null, 2), run: run([[15, 'crash', 'n1 crashes']]) });
  vi.advanceTimersByTime(200);
  const marks = [
    [15, 'crash', 'n1 crashes'],
    [30, 'lost', 'Accept 4 to n3 lost'],
    [33, 'election', 'n2 leads 2.n2'],
    [35, 'input', 'Restart n1'],
  ] as const;
  for (let event = 21; event < 60; event++) {
    updateState({ frame: frame(event, event > 33 ? 2 : null, event > 50 ? 4 : 2), run: run(marks.map((m) => [...m])) });
    vi.advanceTimersByTime(66);
  }
  vi.advanceTimersByTime(10_000);
  expect(announcements()).toEqual([
    'Playing.',
    'There is no leader. n1 crashes.',
    'n2 leads ballot 2.n2. Slots 3 to 4 are chosen. Done: Restart n1.',
  ]);
});

it('announces a message selected by keyboard, with its position among in-flight messages', () => {
  announceSelection({ kind: 'flight', flight: 8 });
  vi.advanceTimersByTime(200);
  expect(announcements()).toEqual(['Selected: Accept 3 x=3 from n1 to n3. Message 1 of 2.']);
});

it('announces a step once, although its caption stays while the run plays on and pauses', () => {
  const recentStep = { event: 11, index: 0, claims: [], headline: 'n2 leads.', sentences: ['It has a quorum.'] };
  const frameAt = (event: number): Frame =>
    ({ ...frame(event, 2, 3), config: DEFAULT_CONFIG, board: { recentStep, step: null } }) as unknown as Frame;
  for (const next of [{ playing: true }, { frame: frameAt(11) }, { frame: frameAt(12) }, { playing: false }]) {
    updateState(next);
    vi.advanceTimersByTime(10_000);
  }
  expect(announcements()).toEqual(['Playing.', 'n2 leads. It has a quorum.', 'Paused. Event 12.']);
});

const SENTENCE = 'This sentence explains the step, and takes longer to speak than the caption stays on the screen.';

/** Plays `count` steps, and returns their headlines. */
function playSteps(count: number, stepMillis: number): string[] {
  return Array.from({ length: count }, (_, i) => {
    const step = { event: 11 + i, index: 0, claims: [], headline: `Headline ${i + 1}.`, sentences: [SENTENCE] };
    updateState({
      playing: true,
      frame: { ...frame(step.event, 1, 2), config: DEFAULT_CONFIG, board: { recentStep: step, step } } as unknown as Frame,
    });
    vi.advanceTimersByTime(stepMillis);
    return step.headline;
  });
}
const spokenHeadlines = (): string[] =>
  announcements()
    .join(' ')
    .match(/Headline \d+\./g) ?? [];

it.each([50, 1_000, 3_000, 6_000, 9_000])('speaks each headline once and in order if a step lasts %i ms', (stepMillis) => {
  const shown = playSteps(9, stepMillis);
  vi.advanceTimersByTime(30_000);
  expect(spokenHeadlines()).toEqual(shown);
  expect(announcements().at(-1), 'the caption that stays is completed').toContain(SENTENCE);
});

it('announces each headline while its step is shown, although earlier sentences are still being spoken', () => {
  playSteps(3, 1_000);
  expect(announcements()).toEqual([`Playing. Headline 1. ${SENTENCE}`, 'Headline 2.', 'Headline 3.']);
});

it('speaks the remaining headlines when playback pauses', () => {
  playSteps(3, 1);
  updateState({ playing: false });
  vi.advanceTimersByTime(30_000);
  expect(announcements()).toEqual([`Paused. Headline 1. Headline 2. Headline 3. ${SENTENCE}`]);
});

it('counts the headlines that a very high speed leaves no time for', () => {
  playSteps(20, 1);
  vi.advanceTimersByTime(200);
  expect(announcements()[0]).toMatch(/^Playing\. 8 other steps, then: Headline 9\..* Headline 20\.$/);
});

it('drops the headlines of a run that was closed', () => {
  playSteps(1, 1_000);
  playSteps(3, 1);
  updateState({ run: { ...run(), session: 'other' }, frame: frame(0, 1, 0), playing: false });
  vi.advanceTimersByTime(30_000);
  expect(spokenHeadlines()).toEqual(['Headline 1.']);
});

it('speaks a verdict after its run has opened, and before the run’s steps', () => {
  updateState({ run: { ...run(), session: 'checked' } });
  queueAnnouncement('status', 'Level passed.');
  playSteps(1, 1_000);
  expect(announcements()).toEqual([]);
  vi.advanceTimersByTime(1_000);
  expect(announcements()).toEqual([`Level passed. Playing. Headline 1. ${SENTENCE}`]);
});

it.each([
  ['off', true],
  ['hall', false],
  ['desk', false],
] as const)('announces a private note only while no class listens: %s', (lecture, isAnnounced) => {
  useUiState.setState({ lecture });
  const step = { branch: 1, title: 'The caption', text: 'Ask Bob.' };
  const bookmarks = [
    { ...step, event: 11 },
    { ...step, event: 12, explanation: 'Public.' },
  ];
  for (const { event } of bookmarks) {
    updateState({ run: { ...run(), bookmarks } as unknown as RunViewModel, frame: frame(event, 1, 2) });
    vi.advanceTimersByTime(10_000);
    expect(announcements().at(-1)).toContain('The caption');
    expect(announcements().at(-1)!.includes('Ask Bob.')).toBe(isAnnounced);
  }
  useUiState.setState({ lecture: 'off' });
});

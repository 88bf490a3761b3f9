import { describe, expect, it } from 'vitest';
import { LISTED_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { SEARCHED_ENTRIES, groupBuiltInScenarios, searchGallery } from './find-scenarios.ts';
import { formatSimulationStatus } from './describe-status.ts';
import { suggestNextAction } from './suggest.ts';

const ballot = (round: number, node: number) => ({ round, node, text: `${round}.n${node}` });
const node = (id: number, overrides: Partial<NodeViewModel> = {}): NodeViewModel =>
  ({ id, status: 'up', role: 'follower', ballot: ballot(1, 1), promises: null, disk: {}, ...overrides }) as NodeViewModel;

const frame = (overrides: Partial<Frame> = {}): Frame =>
  ({
    config: DEFAULT_CONFIG,
    nodes: [node(1, { role: 'leader' }), node(2), node(3), node(4), node(5)],
    clients: [],
    flights: [],
    cuts: [],
    standingLosses: [],
    members: [1, 2, 3, 4, 5],
    log: { gaps: [], last: 9, commitIndex: 8 },
    leader: { node: 1, ballot: ballot(1, 1) },
    violation: null,
    counters: { elections: 1 },
    sentence: 'n2 votes.',
    ...overrides,
  }) as Frame;
const run = (marks: readonly string[] = [], overrides: Partial<RunViewModel> = {}): RunViewModel =>
  ({ marks: marks.map((kind) => ({ kind })), readOnly: false, canUndo: false, ...overrides }) as unknown as RunViewModel;

describe('the status description', () => {
  it('describes the event while paused, and the cluster state while playing', () => {
    expect(formatSimulationStatus(frame(), false)).toBe('n2 votes.');
    expect(formatSimulationStatus(frame(), true)).toBe('n1 leads in ballot 1.n1. A command commits once a majority has it on disk.');
  });
  it('replaces a report on the load that is no longer true', () => {
    const recentStep = { kind: 'load', headline: 'No leader reaches a quorum, so the writes wait.' };
    const describeWith = (board: object) => formatSimulationStatus(frame({ board: board as never }), true);
    expect(describeWith({ recentStep })).toBe(recentStep.headline);
    expect(describeWith({ recentStep, isCaptionPast: true })).toMatch(/^n1 leads in ballot 1\.n1\./);
  });
  it('names the candidate and its promise count', () => {
    const nodes = [
      node(1, { status: 'crashed' }),
      node(2, { role: 'candidate', ballot: ballot(2, 2), promises: { from: [2, 4], needed: 3 } }),
      node(3),
      node(4),
      node(5),
    ];
    expect(formatSimulationStatus(frame({ leader: null, nodes }), true)).toBe(
      'n2 is collecting promises for ballot 2.n2 (2 of 3). n1 is down.',
    );
  });
  it('explains an election that only the user can start', () => {
    const lazyElection = { leader: null, config: { ...DEFAULT_CONFIG, election: 'lazy' as const, clients: 0 } };
    expect(formatSimulationStatus(frame(lazyElection), true)).toBe('There is no leader. The next request will start an election.');
    expect(suggestNextAction(frame(lazyElection), run(), true)?.act).toEqual({ kind: 'campaign', node: 1 });
  });
  it('reports that there is no majority', () => {
    const nodes = [node(1, { status: 'crashed' }), node(2, { status: 'crashed' }), node(3, { status: 'damaged' }), node(4), node(5)];
    expect(formatSimulationStatus(frame({ leader: null, nodes }), true)).toBe(
      'n1, n2 and n3 are down. A quorum needs 3 of 5 nodes, so nothing can be chosen.',
    );
  });
  it('counts current members instead of all nodes', () => {
    const nodes = [node(1, { status: 'crashed' }), node(2, { status: 'crashed' }), node(3), node(4), node(5)];
    const members = [1, 2, 3];
    expect(formatSimulationStatus(frame({ leader: null, nodes, members }), true)).toBe(
      'n1 and n2 are down. A quorum needs 2 of 3 nodes, so nothing can be chosen.',
    );
    expect(suggestNextAction(frame({ leader: null, nodes, members }), run(), true)).toBeNull();
  });
  it('reports the position of a gap in the log', () => {
    expect(formatSimulationStatus(frame({ log: { gaps: [14], last: 15, commitIndex: 13 } as never }), true)).toBe(
      'n1 leads in ballot 1.n1. The log has a gap at slot 14.',
    );
  });
});

describe('the suggestion', () => {
  it('is to deliver a held message before anything else', () => {
    const flights = [
      { id: 4, to: 2, label: 'Promise' },
      { id: 7, to: 3, label: 'Prepare 1.n1', waits: 0 },
    ] as unknown as Frame['flights'];
    expect(suggestNextAction(frame({ flights, leader: null }), run(), true)).toMatchObject({
      act: { kind: 'deliver', flight: 7 },
      label: 'Deliver Prepare 1.n1',
    });
  });
  const crashed = [node(1, { status: 'crashed' }), node(2), node(3), node(4), node(5)];
  it('is to watch the election, and leaves the restart to the action bar', () => {
    expect(suggestNextAction(frame({ leader: null, nodes: crashed }), run(['crash']), true)?.act).toEqual({ kind: 'hurry' });
    const led = frame({ nodes: crashed, leader: { node: 3, ballot: ballot(2, 3) } });
    expect(suggestNextAction(led, run(['crash', 'election']), true)).toBeNull();
  });
  it('moves on to actions that have not been tried', () => {
    expect(suggestNextAction(frame(), run(['crash', 'restart']), true)?.act).toEqual({ kind: 'isolate', node: 1 });
    expect(suggestNextAction(frame(), run(['crash', 'cut', 'healed']), true)?.act).toEqual({ kind: 'disks' });
    expect(suggestNextAction(frame(), run(['crash', 'cut', 'input']), true)?.act).toEqual({ kind: 'worlds' });
  });
  it('recovers a node according to why it is down', () => {
    const stopped = (overrides: Partial<NodeViewModel>) =>
      frame({ nodes: [node(1, { role: 'leader' }), node(2), node(3, overrides), node(4), node(5)] });
    const full = { status: 'damaged', disk: { full: true } as NodeViewModel['disk'] } as const;
    expect(suggestNextAction(stopped(full), run(), true)).toMatchObject({ label: 'Free n3’s disk', act: { kind: 'free-disk', node: 3 } });
    expect(suggestNextAction(stopped({ status: 'damaged' }), run(), true)).toMatchObject({ label: 'Replace n3', act: { kind: 'cluster' } });
    expect(suggestNextAction(stopped({ status: 'crashed' }), run(), true)).toBeNull();
  });
  it('leaves cut links to the action bar', () => {
    expect(suggestNextAction(frame({ cuts: [[1, 2]] }), run(['cut']), true)).toBeNull();
  });
  it('is absent in the past and for a read-only run', () => {
    expect(suggestNextAction(frame(), run(['crash']), false)).toBeNull();
    expect(suggestNextAction(frame(), run([], { readOnly: true }), true)).toBeNull();
  });
});

describe('the built-in scenarios', () => {
  const scenario = (title: string, group: string) => ({
    id: title,
    title,
    group,
    description: `About ${title}.`,
    suggestions: ['Crash n1.'],
    text: '',
  });
  const scenarios = [scenario('A slow disk', 'Disks'), scenario('Duel', 'Leaders'), scenario('Torn', 'Disks')];
  it('all match a blank query, and none matches nonsense', () => {
    expect(searchGallery(' ')).toEqual(SEARCHED_ENTRIES);
    expect(searchGallery('zebra')).toEqual([]);
  });
  it.each([
    ['fsync', /^(slow-minority|blocking-fsync|fsync-bottleneck)$/],
    ['install', /^(narrow-link|slow-follower)$/],
    ['InstallSnapshot', /^(narrow-link|slow-follower)$/],
    ['livelock', /^livelock$/],
    ['dueling', /^(livelock|ballot-takeover)$/],
    ['duelling', /^(livelock|ballot-takeover)$/],
    ['linearizability', /^deposed-leader-read$/],
    ['prevote', /^chain$/],
    ['exactly once', /retr/],
    ['what happens when the dsik is full?', /^disk-full$/],
    ['gc pause', /^paused$/],
  ])('rank a relevant scenario first for “%s”', (query, id) => {
    expect(searchGallery(query)[0]?.id).toMatch(id);
  });
  it('are each found by their title', () => {
    for (const { id, title } of LISTED_SCENARIOS) expect(searchGallery(title).slice(0, 3)).toContainEqual(expect.objectContaining({ id }));
  });
  it('are grouped', () => {
    expect(groupBuiltInScenarios(scenarios).map((g) => [g.group, g.scenarios.length])).toEqual([
      ['Disks', 2],
      ['Leaders', 1],
    ]);
  });
});

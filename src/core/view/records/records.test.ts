import { describe, expect, it } from 'vitest';
import { withNotation, type Lsn } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { formatBallot, formatEntry } from '../../../consensus/index.ts';
import { diskRowsBetween, nodeStateReaderOf, type AnyWorld } from '../../sim/index.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { listTexts, sceneAtPosition, SCREENS } from '../board/cluster-testing.ts';
import { describeBoardView, drawBoardView } from '../board/draw-view.ts';
import { buildLegend } from '../board/legend.ts';
import { listWithSubsteps, type Step, type StepPosition } from '../board/step.ts';
import { withoutAnswers } from '../board/without-answers.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { describeRecords } from './describe.ts';
import { drawBoardRecords } from './draw.ts';
import type { PlacedRecord, RecordRow } from './layout.ts';
import { wordMemory } from './memory.ts';
import { isOnDisk, MAX_SHOWN_RECORDS, type RecordState } from './model.ts';
import { openCrashingRun } from './testing.ts';

const CARD = { width: 670, height: 380, fontSize: 14 };
const PROTOCOLS = ['multi-paxos', 'raft'] as const;

const stepsOf = (run: SteppedRun): Step[] => [...run.index.between(0, run.start)];
const sceneAt = (run: SteppedRun, position: StepPosition): BoardScene => sceneAtPosition(run, position, { view: 'records' });
const rowsOf = (scene: BoardScene): readonly RecordRow[] => drawBoardRecords(scene, CARD).records.rows;
const textsOf = (scene: BoardScene): string[] => listTexts(drawBoardRecords(scene, CARD).shapes).map(({ text }) => text);
const listLsns = ({ records }: RecordRow, ...states: RecordState[]): Lsn[] =>
  records.flatMap(({ record }) => (states.includes(record.state) ? record.lsn : []));

/** Scrolls a row from one end to the other, and returns the records of the disk that it has drawn on the way. */
function scrollThrough(run: SteppedRun, position: StepPosition, node: number, direction: 'scrollBack' | 'scrollForward'): PlacedRecord[] {
  const drawn = new Map<Lsn, PlacedRecord>();
  let anchor: RecordRow['scrollForward'] = direction === 'scrollBack' ? Number.MAX_SAFE_INTEGER : 0;
  while (anchor !== null) {
    const recordAnchors = anchor === 'end' ? [] : [{ node, lsn: anchor }];
    const row: RecordRow = rowsOf(sceneAtPosition({ ...run, index: null }, position, { view: 'records', recordAnchors }))[node - 1]!;
    const stored = row.records.filter(({ record }) => isOnDisk(record));
    expect(row.earlier + stored.length + row.later).toBe(row.total);
    for (const placed of stored) drawn.set(placed.record.lsn, placed);
    anchor = row[direction];
  }
  return [...drawn.values()].sort((a, b) => a.record.lsn - b.record.lsn);
}

/** Reads the rows through the protocol's rules, not through the code of the view. */
function expectDiskRows(world: AnyWorld, node: number, drawn: readonly PlacedRecord[], from: number, count: number): void {
  const { disk } = world.node(node);
  const expected = diskRowsBetween(disk, from, from + count).map(({ lsn, record, flaw }, i) => {
    const vote = nodeStateReaderOf(world).voteIn(record);
    const checkpoint = world.rules.checkpointIn(record);
    return {
      lsn,
      state: flaw ?? (from + i < disk.durable ? expect.stringMatching(/^(synced|kept)$/) : 'unsynced'),
      kind: { append: 'vote', term: 'promise', snapshot: 'checkpoint' }[record.type as string] ?? record.type,
      ...(vote && { slot: vote.slot, cell: { text: formatEntry(vote.entry), ballot: { text: formatBallot(vote.ballot) } } }),
      ...(checkpoint > 0 && { checkpoint: { index: checkpoint } }),
    };
  });
  expect(drawn.map(({ record }) => record)).toMatchObject(expected);
}

describe.each(PROTOCOLS)('the records of %s', (protocol) => {
  eachByTier(
    it,
    { slow: 2 },
    [1, 2, 3],
  )('are the rows of the disks through crashes and power failures, seed %d', (seed) => {
    const run = openCrashingRun(protocol, 3, seed, 12);
    const states = new Set<RecordState>();
    const steps = stepsOf(run).filter(({ kind }) => /crash|restart|checkpoint|input|vote/.test(kind));
    for (const step of steps) {
      const { world, record: event } = run.source.momentAt(step.event);
      const scene = sceneAt(run, step);
      for (const row of rowsOf(scene)) {
        const stored = row.records.filter(({ record }) => isOnDisk(record));
        expect(row.total).toBe(world.node(row.node).disk.rows.length);
        expectDiskRows(world, row.node, stored, row.earlier, row.total - row.earlier - row.later);
        for (const { record, box } of row.records) {
          states.add(record.state);
          if (row.syncLineX !== null) expect(box.x < row.syncLineX).toBe(record.state === 'synced' || record.state === 'truncated');
        }
        for (const note of event!.worldNotes) {
          if (!('node' in note) || note.node !== row.node) continue;
          if (note.kind === 'crashed') expect(listLsns(row, 'lost', 'torn')).toEqual(expect.arrayContaining(note.lost.slice(0, 1)));
          if (note.kind === 'cut-tail') expect(listLsns(row, 'cut')).toEqual(note.lsns);
          if (note.kind === 'truncated') expect(note.lsns).toEqual(expect.arrayContaining(listLsns(row, 'truncated')));
        }
      }
    }
    expect([...states]).toEqual(expect.arrayContaining(['synced', 'unsynced', 'lost', 'torn', 'cut', 'truncated']));
  });

  it('keep the cursor of every recovery in view, among the rows that the node has found', { tags: ['slow'] }, () => {
    const run = openCrashingRun(protocol, 3, 1, 12);
    const substeps = stepsOf(run).flatMap((step) => listWithSubsteps(step).slice(0, -1));
    const replays = substeps.flatMap((step) => (step.replay ?? []).map((replay) => ({ step, ...replay })));
    expect(replays.length).toBeGreaterThan(10);
    for (const { step, node, cursor, isTailCut } of replays) {
      const { disk } = run.source.momentAt(step.event - 1).world.node(node);
      // A power failure loses the unsynced rows in the same event.
      const found = diskRowsBetween(disk, 0, disk.durable);
      const lsns = found.flatMap(({ lsn, flaw }) => (flaw === 'torn' && isTailCut ? [] : lsn));
      const row = rowsOf(sceneAt(run, step))[node - 1]!;
      expect(listLsns(row, 'synced', 'torn')).toEqual(lsns.slice(row.earlier, lsns.length - row.later));
      if (cursor !== null) expect(listLsns(row, 'synced', 'torn')).toContain(Math.max(...cursor.lsns));
    }
  });

  it('scroll through a long log in both directions, and a frame holds only a part of it', { tags: ['slow'] }, () => {
    const run = openSteppedScenario(
      `cluster 3 protocol=${protocol} clients=2 checkpoint=0 reads=0%\ntimeout n1\nrun until acknowledged 40`,
    );
    const position = { event: run.start, index: 0 };
    const { world } = run.source.momentAt(run.start);
    for (const direction of ['scrollBack', 'scrollForward'] as const)
      expectDiskRows(world, 2, scrollThrough(run, position, 2, direction), 0, world.node(2).disk.rows.length);
    const { records, earlier } = sceneAt(run, position).frame.board!.records![1]!;
    expect(records).toHaveLength(MAX_SHOWN_RECORDS);
    expect(earlier).toBeGreaterThan(MAX_SHOWN_RECORDS);
  });

  it('say what a crash loses, what survives, and which record is torn', () => {
    const run = openCrashingRun(protocol, 3, 1, 12);
    const crashes = stepsOf(run).flatMap((step) => (step.kind === 'crash' ? sceneAt(run, step) : []));
    const scene = crashes.find((candidate) => rowsOf(candidate).some((row) => listLsns(row, 'torn').length > 0))!;
    expect(textsOf(scene)).toEqual(
      expect.arrayContaining(['torn', expect.stringMatching(/^half written/), expect.stringMatching(/^synced: survives/), 'lost']),
    );
    expect(describeBoardView(scene, 'records')).toContainEqual(expect.stringMatching(/, torn\. In memory: lost\.$/));
  });
});

it('marks the Raft entry that replaces a deposed leader’s', () => {
  const run = openSteppedScenario(`cluster 3 protocol=raft clients=0 pre-vote=no client-timeout=5s
timeout n1\nrun until leader n1\nrun 60ms\ncommand x=1 to n1\nrun until arrival Request\nisolate n1\nrun 30ms\ntimeout n2\nrun until leader n2\nheal\nrun 300ms`);
  const titles = rowsOf(sceneAt(run, { event: run.start, index: 0 })).map((row) => row.records.at(-1)!.text.title);
  expect(titles).toEqual(['replaces 2', 'entry, index 2', 'entry, index 2']);
});

it('moves a cursor through the records of a recovery, and fills the memory', () => {
  const run = openSteppedScenario('log-replay');
  const restart = stepsOf(run).find(({ substeps }) => substeps !== undefined)!;
  const pictures = listWithSubsteps(restart).map((step) => {
    const scene = sceneAt(run, step);
    const { records, subject } = rowsOf(scene)[2]!;
    const ringed = records.filter(({ record }) => subject.ringed.includes(record.lsn));
    const memory = wordMemory(scene, scene.frame.nodes[2]!).map(({ wordings }) => wordings[0]);
    return `${ringed.map(({ record, text }) => `${text.title}, ${record.state}`).join(' + ')} → ${memory.join(', ')}`;
  });
  expect(pictures).toMatchInlineSnapshot(`
    [
      "vote, slot 6, torn → no values",
      "checkpoint, slot 2, synced → x=1 y=2, up to slot 2",
      "promise, synced → promised 2.n2, x=1 y=2, up to slot 2",
      "vote, slot 3, synced → x=3 y=2, promised 2.n2, up to slot 3",
      "vote, slot 4, synced → x=4 y=2, promised 2.n2, up to slot 4",
      "vote, slot 5, synced → x=4 y=2, promised 2.n2, up to slot 4",
      " → x=4 y=2, promised 2.n2, up to slot 4",
    ]
  `);
});

it('hides during a question what a recovery does with a record', () => {
  const run = openSteppedScenario('torn-write');
  const scenes = stepsOf(run).flatMap((step) => listWithSubsteps(step).map((each) => sceneAt(run, each)));
  const scene = scenes.find((each) => textsOf(each).includes('wrong checksum: cut off'))!;
  expect(textsOf(withoutAnswers(scene)).join()).not.toMatch(/cut off|removed/);
});

it('shows a damaged record before the last fsync', () => {
  const run = openSteppedScenario('cluster 3 clients=0\ntimeout n1\nrun 60ms\ncommand x=1\nrun 99ms\ncrash n2\ndamage n2 2\nrestart n2');
  const scene = sceneAt(run, { event: run.start, index: 0 });
  expect(rowsOf(scene)[1]!.records.map(({ record }) => record.state)).toEqual(['synced', 'damaged', 'synced']);
  expect(textsOf(scene)).toEqual(expect.arrayContaining(['damaged', 'stopped']));
});

it.each(['', 'restart n2'])('scrolls a long row to the damaged record of a stopped node, and on to its end (%s)', (lastLine) => {
  const writes = Array.from({ length: 40 }, (_, i) => `command x=${i}\nrun 60ms`);
  const lines = ['cluster 3 clients=0 checkpoint=0', 'timeout n1', 'run 60ms', ...writes, 'crash n2', 'damage n2 4', lastLine];
  const run = openSteppedScenario(lines.join('\n'));
  const position = { event: run.start, index: 0 };
  const scene = sceneAt(run, position);
  expect(listLsns(rowsOf(scene)[1]!, 'damaged')).toEqual([4]);
  expect(describeRecords(scene)[1]).toContain('damaged');
  expect(scrollThrough(run, position, 2, 'scrollForward')).toHaveLength(rowsOf(scene)[1]!.total);
});

it('shows the records beside the streams under load', () => {
  const run = openSteppedScenario('cluster 5 load=open rate=600 clients=4 window=64 alpha=64\ntimeout n1\nrun 300ms');
  const scene = sceneAtPosition({ ...run, index: null }, { event: run.start, index: 0 }, { view: 'records' });
  const { records, disks } = drawBoardView(scene, 'records', SCREENS['1366×650']!);
  expect(scene.frame.board!.zoom).toBe('out');
  expect(disks).toBeUndefined();
  for (const row of records!.rows) expect(row.records.length).toBeGreaterThan(2);
});

describe('at an election', () => {
  const run = openSteppedScenario('failover');
  const scene = sceneAt(
    run,
    run.index.after({ event: run.start, index: 0 }, 8).find(({ kind }) => kind === 'fill')!,
  );
  const everythingOf = (shown: BoardScene): string => [...textsOf(shown), ...describeBoardView(shown, 'records')].join('\n');

  it('a question hides the new leader’s proposals and the state', () => {
    expect(everythingOf(scene)).toMatch(/no-op[^]*In memory: x=/);
    expect(everythingOf(withoutAnswers(scene))).not.toMatch(/no-op|In memory: x=/);
  });

  it('a lesson can hide the ballots', () => {
    const texts = textsOf({ ...scene, hidesBallots: true });
    expect(texts).toContain('promise');
    expect(texts.filter((text) => /\d\.n\d/.test(text))).toEqual([]);
  });

  it('the records follow the notation', () => {
    const texts = withNotation(COURSE_NOTATION, () => textsOf(sceneAt(run, scene.step!)));
    expect(texts.length).toBeGreaterThan(20);
    expect(texts.filter((text) => /\bn\d|\bvote/.test(text))).toEqual([]);
  });

  it('the legend has the records in place of the slots', () => {
    expect(Object.keys(buildLegend(scene.frame, THEME_COLORS.light))).toEqual(['Records', 'Nodes', 'Messages', 'Under load']);
  });
});

it('hides the value that a proposer of one value has just selected', () => {
  const run = openSteppedScenario('cluster 3 one-value=yes\npropose n1 tea\nrun until choice 1 n1');
  const scene = sceneAt(
    run,
    stepsOf(run).find(({ kind }) => kind === 'value-selected')!,
  );
  const valuesOf = (shown: BoardScene): string[] => rowsOf(shown)[0]!.records.map(({ text }) => text.value);
  expect(valuesOf(scene)).toEqual(['n1', '1.n1', 'v=tea']);
  expect(valuesOf(withoutAnswers(scene))).toEqual(['n1', '1.n1']);
});

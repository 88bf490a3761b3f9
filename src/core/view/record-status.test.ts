import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formatWorldState } from '../scenario/show.ts';
import { nodeSettingsOf } from '../sim/config/node-settings.ts';
import { diskRowsBetween, nodeStateReaderOf, type AnyWorld } from '../sim/index.ts';
import { openSteppedScenario, type SteppedRun } from '../steps/testing.ts';
import type { BoardScene } from './board/board-scene.ts';
import { listTexts, sceneAtPosition } from './board/cluster-testing.ts';
import { withoutAnswers } from './board/without-answers.ts';
import { findVoidRecords } from './record-status.ts';
import { describeRecords } from './records/describe.ts';
import { drawBoardRecords } from './records/draw.ts';

const readScenario = (name: string): string => readFileSync(new URL(`../steps/testdata/${name}.txt`, import.meta.url), 'utf8');
const finalWorldOf = (run: SteppedRun): AnyWorld => run.source.momentAt(run.start).world;
const finalSceneOf = (run: SteppedRun): BoardScene => sceneAtPosition(run, { event: run.start, index: 0 }, { view: 'records' });
const textsOf = (scene: BoardScene, height = 380): string[] =>
  listTexts(drawBoardRecords(scene, { width: 670, height, fontSize: 14 }).shapes).map(({ text }) => text);

/** A new leader overwrites three entries of n1, and n1 then takes a snapshot. */
const OVERWRITE = readScenario('raft-void-record').replace(/crash n1[^]*/, '');

describe.each(['raft', 'multi-paxos'])('in %s', (protocol) => {
  it('the votes that are not void are those that a recovery restores, in every state', () => {
    // In Multi-Paxos, only a later proposal replaces one of n1's votes.
    const inPaxos = OVERWRITE.replace('protocol=raft', '').replace('run until applied 4', 'command d=1 to n2\nrun until applied 3');
    const run = openSteppedScenario(protocol === 'raft' ? OVERWRITE : inPaxos);
    const causes = new Set<string>();
    const moment = run.source.momentAt(0);
    while (moment.event < run.start) {
      moment.step(run.source.journal);
      const { world } = moment;
      const reader = nodeStateReaderOf(world);
      for (const { id, disk } of world.nodes) {
        const rows = diskRowsBetween(disk, 0, disk.durable);
        const records = rows.map(({ record }) => record);
        const node = world.rules.recover(id, nodeSettingsOf(world), records, null);
        const restored = Array.from({ length: node.log.last() }, (_, i) => i + 1).flatMap((slot) => {
          const vote = reader.vote(node, slot);
          return vote === undefined ? [] : { slot, ballot: vote.ballot, entry: vote.entry };
        });
        const voids = findVoidRecords(world, disk);
        const live = rows.flatMap(({ lsn, record }) => (voids.some((each) => each.lsn === lsn) ? [] : (reader.voteIn(record) ?? [])));
        expect(live.toSorted((a, b) => a.slot - b.slot)).toMatchObject(restored);
        for (const { cause } of voids) causes.add(cause);
      }
    }
    expect([...causes].sort()).toEqual(protocol === 'raft' ? ['beyond-end', 'covered', 'deleted', 'replaced'] : ['covered', 'replaced']);
  });
});

it('a deleted entry stays void after the truncation of the record that deleted it', () => {
  const run = openSteppedScenario(OVERWRITE);
  expect(formatWorldState('disks', finalWorldOf(run), [1])).toMatchInlineSnapshot(`
    [
      "n1 #1 identity n1 (synced)",
      "n1 #7 append 5 t1 b=3 (synced), void: the snapshot ends the log before it",
      "n1 #11 snapshot 4 (356 bytes) t2 (synced), committed up to 4",
    ]
  `);
  expect(textsOf(finalSceneOf(run))).toEqual(expect.arrayContaining(['void', 'the snapshot ends the log before it', 'committed ≤ 4']));
  expect(describeRecords(finalSceneOf(run))[0]).toContain('b=3, term 1, void because the snapshot ends the log before it');
});

describe('how far the log is chosen', () => {
  const run = openSteppedScenario(
    'cluster 3 exact\ntimeout n1\nrun 60ms\ncommand x=1\nrun 99ms\ncommand x=2\nrun 99ms\ncommand x=3\nrun 99ms',
  );
  const marksOf = (scene: BoardScene, height?: number): string[] => textsOf(scene, height).filter((text) => text.includes('≤'));

  it('is on every record, or only on the last one of a low row', () => {
    expect(marksOf(finalSceneOf(run))).toEqual([1, 2, 1, 2, 1, 2].map((slot) => `chosen ≤ ${slot}`));
    expect(marksOf(finalSceneOf(run), 180)).toEqual([2, 2, 2].map((slot) => `chosen ≤ ${slot}`));
    expect(formatWorldState('disks', finalWorldOf(run), [2]).at(-1)).toBe('n2 #5 vote 3 1.n1 x=3 (synced), chosen up to 2');
  });

  it('is not on a torn record', () => {
    const torn = openSteppedScenario(
      'cluster 3 exact\ntimeout n1\nrun 60ms\ncommand x=1\nrun 99ms\ncommand x=2 to n1\nrun until sent Accept n1 -> n2\ncrash n1 tearing',
    );
    expect(textsOf(finalSceneOf(torn))).toContain('torn');
    expect(marksOf(finalSceneOf(torn))).toEqual([]);
  });

  it('is hidden during a question', () => {
    expect(describeRecords(finalSceneOf(run)).join()).toContain('says that the log is chosen up to slot 2');
    const hidden = withoutAnswers(finalSceneOf(run));
    expect([...textsOf(hidden), ...describeRecords(hidden)].join()).not.toContain('chosen');
  });
});

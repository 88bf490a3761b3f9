// Checks the measurements in the Multi-Paxos and Raft comparison table against hand-counted runs of the real engine.
import { describe, expect, it } from 'vitest';
import { computeRecentMetrics, makeRunCounters, updateRunCounters } from '../../../../core/metrics/counters.ts';
import { getBuiltInLesson } from '../../../classroom/lessons/model/index.ts';
import { simulateToLessonStop } from '../../../classroom/lessons/model/testing.ts';
import { DEFAULT_CONFIG } from '../../../../core/sim/config/config.ts';
import type { EventRecord } from '../../../../core/sim/events.ts';
import { makePaxosWorld } from '../../../../protocols/paxos/simulation/paxos-world.ts';
import type { World } from '../../../../core/sim/world.ts';
import { buildViewFrame } from '../../../../core/view/project-frame.ts';
import { measureProtocolDifferences } from './topic-measurements.ts';
import { protocolDifferences, type ProtocolDifferenceName } from './comparison-topics.ts';
import { PAXOS_STATE_READER } from '../../../../protocols/paxos/simulation/paxos-reader.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const NAMES = Object.keys(protocolDifferences()) as ProtocolDifferenceName[];

function measured(world: World<MultiPaxos>, records: readonly EventRecord<MultiPaxos>[]) {
  const counters = makeRunCounters();
  for (const r of records) updateRunCounters(counters, PAXOS_STATE_READER.common(r));
  const { answers, before: _before, ...counted } = counters;
  return measureProtocolDifferences(
    buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '', {
      counters: { ...counted, recent: computeRecentMetrics({ answers }, world.now) },
    }),
  );
}

const atEnd = (id: string, stop = -1) => {
  const lesson = getBuiltInLesson(id);
  const { world, records } = simulateToLessonStop(lesson, stop < 0 ? lesson.stops.length - 1 : stop);
  return measured(world, records);
};

describe('Rules that differ', () => {
  it('measures the takeover in the lesson: a node with a short log elected, one slot reproposed, one no-op, two entries copied', () => {
    const m = atEnd('relatives');
    // The candidate sends four Prepares, one to a crashed node, and gets three promises. Two syncs and a round trip take 22 ms.
    expect(m.election).toEqual({
      figure: '1 round trip, 22 ms, 7 messages',
      explanation: 'for n5’s ballot 2.n5, the most recent leader. Of 2 elections in the whole run, 2 succeeded.',
    });
    expect(m.who.figure).toBe('2 of 2 ahead');
    expect(m.who.explanation).toContain('In n5’s quorum, n2 and n3 had a later last vote');
    // n2 and n3 each reported one vote in the same slot: 64 bytes of framing plus 64 bytes per vote.
    expect([m.carries.figure, m.carries.explanation]).toEqual([
      '2 votes, about 256 bytes',
      'reported to n5 by its quorum, including 1 slot in which it had not voted.',
    ]);
    expect(m.repair.figure).toBe('1 adopted value, 1 no-op');
    expect(m.holes.figure).toBe('1 slot');
    expect(m.chosen.figure).toBe('1 slot');
    expect(m['no-op']).toEqual({ figure: '1 no-op', explanation: 'in 2 elections.' });
    expect(m.follower).toEqual({
      figure: '2 entries, 0 checkpoints',
      explanation: 'sent to nodes that lacked them: about 192 and 0 bytes.',
    });
    expect(m.members.figure).toBeNull();
    expect(m.reads.figure).toBeNull();
  });

  it('counts the ballots of dueling candidates', () => {
    const m = atEnd('elections', 5);
    expect(m.election.figure).toMatch(/^1 round trip, 22 ms/);
    expect(m.election.explanation).toBe('for n5’s ballot 4.n5, the most recent leader. Of 5 elections in the whole run, 4 succeeded.');
    // n2 started an election with ballot 3.n2 before n5 won with ballot 2.n5. Each election is still measured separately.
    expect(atEnd('elections', 4).election.figure).toMatch(/^1 round trip, 22 ms/);
  });

  it('measures a command under a stable leader and during leader churn', { tags: ['slow'] }, () => {
    expect(atEnd('stability', 0).command.figure).toBe('8 messages, 1 round trip');
    expect(atEnd('stability', 3).command.explanation).toBe(
      'per command in Phase 2, over the last 60 replies, including repeated proposals. Phase 1: 6.24 messages, 0.78 round trips.',
    );
  });

  it('gives hints instead of figures for topics that have not occurred', () => {
    const world = makePaxosWorld({ config: DEFAULT_CONFIG });
    const m = measured(world, []);
    // Only the "disk" row has a value, because each disk starts with a record that identifies its node.
    for (const name of NAMES) expect([name, m[name].figure]).toEqual([name, name === 'disk' ? '5 records' : null]);
    for (const name of NAMES) expect(m[name].explanation).toMatch(/[.]$/);
  });

  it('has a source for every row', () => {
    for (const t of Object.values(protocolDifferences())) expect(t.source).toMatch(/^(§\d|figure 2)/);
  });
});

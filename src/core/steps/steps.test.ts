import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import { formatBallot } from '../../consensus/ballot.ts';
import { formatEntry } from '../../consensus/entry.ts';
import { Moment } from '../history/moment.ts';
import { failingRunOf, PAXOS_VIOLATION_SEEDS, RAFT_VIOLATION_SEEDS } from '../../addons/verification/model/search/known-seeds-testing.ts';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed, type FuzzSeedOutcome } from '../../addons/verification/model/search/run-seed.ts';
import { nodeStateReaderOf } from '../sim/protocol/reader.ts';
import type { ClaimKind } from '../claims/claim.ts';
import type { Step } from '../view/board/step.ts';
import { StepIndex } from './step-index.ts';
import { makeSteppedRun, openSteppedScenario } from './testing.ts';
import { TEST_SCENARIOS } from '../scenario/scenarios-testing.ts';

const stepsOf = (scenario: string, eventsAfterScript = 1500): Step[] => {
  const { index, start } = openSteppedScenario(scenario);
  return [...index.between(0, start + eventsAfterScript)];
};

describe('the opening run', () => {
  const { index, start } = openSteppedScenario('failover');
  const steps = index.after({ event: start, index: 0 }, 50);

  it('follows the failover until the user has every reply', () => {
    expect(index.upTo({ event: start, index: 0 }, 1)[0]!.headline).toBe('The leader n5 crashes.');
    expect(steps.map((s) => s.label).join(' | ')).toBe(
      'On disk | Timeout | Prepare | Promise | Adopt values | Fill the gap | Accept | Chosen | ' +
        'Retry | Accept | Stored replies | Replies | Chosen | Reply | Summary',
    );
    expect([...new Set(steps.map((s) => s.episode))]).toEqual(['Failover', 'Summary']);
  });

  it('explains the adoption of the value that the new leader never saw', () => {
    expect(steps[4]!.sentences.join(' ')).toContain('n1 had no vote for z=5, which is already chosen in slot 5');
  });

  it('explains the gap with the reports and the proposals', () => {
    const { headline, sentences, takeover } = steps[5]!;
    expect(headline).toBe('No promise reported a vote in slot 4, so n1 fills that gap with a no-op.');
    expect(sentences[0]).toBe('n5 voted for y=4 in slot 4, but that was not enough to choose it.');
    expect(takeover!.reports.map((r) => `n${r.node}: ${r.votes.map((v) => v.slot).join()}`).sort()).toEqual([
      'n1: 3',
      'n3: 3,5',
      'n4: 3,5',
    ]);
    expect(takeover!.proposals.map((p) => p.cell.text)).toEqual(['x=3', '∅', 'z=5']);
  });
});

describe('the topics', () => {
  it.each<[string, ClaimKind[]]>([
    ['calm', ['pre-vote', 'propose', 'vote', 'chosen-unknown', 'learned', 'applied', 'load']],
    ['lost-accept', ['dropped', 'gap', 'resend']],
    [TEST_SCENARIOS.duelling, ['campaign', 'step-down']],
    ['members-window', ['change', 'takes-effect', 'in-effect']],
    ['transfer', ['transfer']],
    ['five-reads', ['local-read']],
    ['own-value', ['fill', 'violation']],
    ['raft-figure-7', ['election-request', 'elected', 'propose', 'mismatch', 'replaced', 'learned']],
    ['raft-joint', ['change', 'propose', 'learned']],
    ['cluster 3\nrun until acknowledged 2\ncrash n1\ncrash n2', ['crash', 'summary']],
    ['cluster 3\ntimeout n1\nrun until acknowledged 2\ncrash n3\nrun until acknowledged 9\nrestart n3', ['restart', 'catch-up']],
    [
      'cluster 3\ntimeout n1\nrun until acknowledged 2\ncrash n3\nrun until truncated 50 on n1\nrestart n3',
      ['checkpoint', 'checkpoint-installed'],
    ],
    [
      'cluster 3 protocol=raft\ntimeout n1\nrun until acknowledged 2\ncrash n3\nrun until truncated 50 on n1\nrestart n3',
      ['checkpoint', 'checkpoint-installed'],
    ],
  ])('of %j are explained', { tags: ['slow'] }, (scenario, kinds) => {
    expect(stepsOf(scenario).map((s) => s.kind)).toEqual(expect.arrayContaining(kinds));
  });

  it('shows a change as chosen before its window is filled', { tags: ['slow'] }, () => {
    const labels = stepsOf('members-pause').map((s) => s.label);
    const filled = labels.indexOf('Fill the window');
    expect(labels.slice(filled - 2, filled + 1)).toEqual(['Chosen', 'New members', 'Fill the window']);
    expect(labels.slice(filled)).toEqual(expect.arrayContaining(['In effect', 'Resume']));
  });

  it('names both reports when the highest ballot wins', { tags: ['slow'] }, () => {
    const steps = stepsOf(`cluster 3 exact
holds n1 promised 1.n1, voted 1 1.n1 x=1
holds n2 promised 2.n2, voted 1 2.n2 x=2
holds n3 promised 2.n2
crash n3
timeout n1 ballot 3`);
    expect(steps.find((s) => s.kind === 'adopt')).toMatchObject({
      headline: 'n1 adopts x=2 in slot 1.',
      sentences: [
        'In slot 1, n2 reported x=2 from ballot 2.n2, and n1 reported x=1 from the lower ballot 1.n1.',
        expect.stringContaining('highest ballot wins'),
      ],
    });
  });

  it('uses no Paxos terms in a Raft run', { tags: ['slow'] }, () => {
    const text = JSON.stringify(stepsOf('raft-figure-7').map(({ label, headline, sentences }) => [label, headline, sentences]));
    expect(text).not.toMatch(/\b(slot|ballot|promise|chosen|checkpoint)/i);
  });
});

describe('the step index', () => {
  it('finds the same steps from any position, in both directions', { tags: ['slow'] }, () => {
    const all = stepsOf('lossy', 7000);
    for (const i of [all.length - 3, 1, all.length >> 1]) {
      const { index } = openSteppedScenario('lossy');
      expect(index.after(all[i]!, 2)).toEqual(all.slice(i + 1, i + 3));
      expect(index.upTo(all[i]!, 2)).toEqual(all.slice(i - 1, i + 1));
    }
  });

  it('goes back to the summary from far into an idle run, without reading the chapters between', { tags: ['slow'] }, () => {
    const { source, index, start } = openSteppedScenario('failover');
    const summary = index.after({ event: start, index: 0 }, 50).at(-1);
    const starts: number[] = [];
    const far = new StepIndex({ ...source, momentAt: (event) => (starts.push(event), source.momentAt(event)) });
    expect([far.upTo({ event: 20_000, index: 0 }, 1), far.after({ event: 20_000, index: 0 }, 1)]).toEqual([[summary], []]);
    expect(new Set(starts).size).toBe(2);
  });

  it('ends at a violation', () => {
    const { index } = openSteppedScenario('own-value');
    expect(index.after({ event: 0, index: 0 }, 500).at(-1)!.kind).toBe('violation');
  });
});

/** Returns the ways in which a step's text or picture is malformed. */
function findMalformedParts(step: Step, { world, record }: Moment, sentIds: ReadonlySet<number>): string[] {
  const reader = nodeStateReaderOf(world);
  const { messages = [], takeover, headline, sentences } = step;
  const events = record === null ? [] : reader.common(record).notes;
  const inFlight = new Set(world.flights().map((f) => f.id));
  const proposed = (slot: number) => events.filter((e) => e.kind === 'propose').find((e) => e.slot === slot);
  const facts: Record<string, boolean> = {
    'is short and has a label': sentences.length <= (step.kind === 'violation' ? 4 : 3) && step.label !== '',
    'has no missing values': !/undefined|NaN|\[object|  \w|\bn0\b| \./.test([headline, ...sentences].join('|')),
    'is at the right time': step.at === world.now,
    'names only real messages': messages.every((m) => sentIds.has(m.id)),
    'draws no message in flight as finished': messages.every((m) => !inFlight.has(m.id) || m.fate === 'sent' || m.fate === 'late'),
    'shows the proposals': (takeover?.proposals ?? []).every(({ slot, cell }) => {
      const p = proposed(slot)!;
      return cell.text === formatEntry(p.entry) && cell.ballot?.text === formatBallot(p.ballot);
    }),
  };
  return Object.keys(facts).flatMap((fact) =>
    facts[fact] ? [] : [`event ${step.event}, “${headline} ${sentences.join(' ')}”: not true that it ${fact}`],
  );
}

function findFaultsInSteps({ header, journal, events }: FuzzSeedOutcome): string[] {
  const byEvent = new Map<number, Step[]>();
  for (const step of makeSteppedRun(header, journal).index.between(0, events))
    byEvent.set(step.event, [...(byEvent.get(step.event) ?? []), step]);
  const moment = Moment.first(header);
  const sentIds = new Set<number>();
  const faults: string[] = [];
  while (moment.event < events && !moment.stops(journal)) {
    const record = moment.step(journal)!;
    for (const flight of record.sent) sentIds.add(flight.id);
    const steps = byEvent.get(moment.event) ?? [];
    const isElection = nodeStateReaderOf(moment.world)
      .common(record)
      .notes.some((e) => e.kind === 'elected');
    // A winner whose disk is full stops in the same event, so it never leads. Its step describes the crash.
    const kind = record.worldNotes.some((n) => n.kind === 'disk-full') ? 'crash' : 'elected';
    if (isElection && !steps.some((s) => s.kind === kind)) faults.push(`event ${moment.event}: the leader change has no step`);
    if (moment.violation?.event === record.number && steps.findLast(({ kind }) => kind !== 'harm')?.kind !== 'violation')
      faults.push(`event ${moment.event}: the violation has no step`);
    faults.push(...steps.flatMap((step) => findMalformedParts(step, moment, sentIds)));
  }
  return faults;
}

describe.each(['multi-paxos', 'raft'] as const)('in random %s runs', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 500 }))
    it(`every leader change has a step and all steps are well formed, for ${label}`, { tags }, () => {
      for (const seed of seeds)
        expect(findFaultsInSteps(runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol })), `seed ${seed}`).toEqual([]);
    });
});

it('a Raft mismatch with two causes and a long backtrack stays short', { tags: ['slow'] }, () => {
  expect(findFaultsInSteps(runFuzzSeed(11, { ...DEFAULT_FUZZ_OPTIONS, protocol: 'raft' }))).toEqual([]);
});

describe('with a rule switched off', () => {
  it('every violation has a step', { tags: ['soak'] }, () => {
    const runs = [
      ...Object.entries(PAXOS_VIOLATION_SEEDS).map(([name, { any }]) =>
        failingRunOf(any[0], { switches: [name as keyof typeof PAXOS_VIOLATION_SEEDS] }),
      ),
      ...Object.entries(RAFT_VIOLATION_SEEDS).map(([name, seed]) =>
        failingRunOf(seed, { protocol: 'raft', switches: [name as keyof typeof RAFT_VIOLATION_SEEDS] }),
      ),
    ];
    for (const run of runs) expect(findFaultsInSteps(run), run.header.config.switches.join()).toEqual([]);
  });
});

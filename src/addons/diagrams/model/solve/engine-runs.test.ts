import { expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../../base/index.ts';
import { propertySeed, propertySeeds } from '../../../../base/seed-testing.ts';
import { compareBallots, formatBallot, oneValueRoleOf, sameBallot, valueOfEntry, type Ballot } from '../../../../consensus/index.ts';
import { scenarioToRunHeader } from '../../../../core/scenario/interpreter.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import { ScenarioRunner } from '../../../../core/scenario/runner.ts';
import type { AnyEventRecord, AnyMessage } from '../../../../core/sim/index.ts';
import { NO_CAVEATS, type Sequence, type SequenceEvent, type SequenceMessage } from '../sequence.ts';
import { answerSequence } from './answer-sequence.ts';

interface RandomRun {
  readonly actors: Sequence['actors'];
  readonly records: readonly AnyEventRecord[];
}

function runAtRandom(random: RandomStream): RandomRun {
  const [acceptors, proposers, learners] = [pickRandom(random, [3, 3, 4, 5]), pickRandom(random, [0, 2, 2]), randomBelow(random, 2)];
  const scenario = parseScenario(`cluster ${acceptors} exact one-value=yes by-hand=yes proposers=${proposers} learners=${learners}`);
  if (!scenario.ok) throw new Error(scenario.error);
  const records: AnyEventRecord[] = [];
  const runner = new ScenarioRunner(scenarioToRunHeader(scenario.value), (record) => records.push(record));
  for (let n = 0; n < 45; n++) {
    const flights = runner.world.flights();
    const roll = randomBelow(random, 40);
    if (flights.length === 0 || roll < 2) {
      const node = acceptors + proposers - randomBelow(random, 2);
      runner.input({ kind: 'propose', node, value: `x${node}` });
    } else if (roll === 2) {
      const node = 1 + randomBelow(random, acceptors + proposers);
      runner.input({ kind: 'crash', node });
      runner.input({ kind: 'restart', node });
    } else runner.input({ kind: roll < 6 ? 'drop' : 'deliver', flight: pickRandom(random, flights).id });
    runner.runFor(2_000);
  }
  const actors = Array.from({ length: acceptors + proposers + learners }, (_, i) => ({
    name: `S${i + 1}`,
    role: oneValueRoleOf(scenario.value.config, i + 1),
  }));
  return { actors, records };
}

function toMessage(m: AnyMessage, { happening }: AnyEventRecord, indexOf: (ballot: Ballot) => number): SequenceMessage {
  if (m.type === 'Prepare') return { type: m.type, ballot: indexOf(m.ballot) };
  if (m.type === 'Accept') return { type: m.type, ballot: indexOf(m.ballot), value: valueOfEntry(m.entry) };
  if (m.type === 'Accepted') return { type: m.type, ballot: indexOf(m.ballot), value: null };
  if (m.type === 'Decided') return { type: m.type, value: valueOfEntry(m.entry) };
  if (m.type === 'Promise') {
    const [vote] = m.votes;
    return {
      type: m.type,
      ballot: indexOf(m.ballot),
      vote: vote ? { ballot: indexOf(vote.ballot), value: valueOfEntry(vote.entry) } : 'none',
    };
  }
  if (m.type !== 'Reject' || happening.kind !== 'deliver') throw new Error(`unexpected ${m.type}`);
  const request = happening.flight.message.type === 'Prepare' ? 'Prepare' : 'Accept';
  return { type: m.type, ballot: indexOf(m.refused), request, promised: indexOf(m.promised) };
}

/** Leaves out the messages that `isKept` refuses, and those that a server sends to itself. */
function toSequence({ actors, records }: RandomRun, isKept: () => boolean): Sequence {
  const prepared = records.flatMap(({ sent }) => sent.flatMap(({ message }) => (message.type === 'Prepare' ? message.ballot : [])));
  const ballots = [...new Map(prepared.map((ballot) => [formatBallot(ballot), ballot])).values()].sort(compareBallots);
  const events: SequenceEvent[] = [];
  const sentAt = new Map<number, number>();
  const source = (): { line: number; text: string } => ({ line: events.length + 1, text: '' });
  for (const record of records) {
    const { happening } = record;
    if (happening.kind === 'input' && (happening.input.kind === 'crash' || happening.input.kind === 'restart'))
      events.push({ ...source(), kind: happening.input.kind, actor: happening.input.node - 1 });
    if (happening.kind === 'deliver' && sentAt.has(happening.flight.id))
      events.push({ ...source(), kind: 'arrival', sent: sentAt.get(happening.flight.id)! });
    if (happening.kind === 'input' && happening.input.kind === 'deliver') continue;
    for (const flight of record.sent.filter(({ from, to }) => from !== to && isKept())) {
      sentAt.set(flight.id, events.length);
      const message = toMessage(flight.message, record, (ballot) => ballots.findIndex((other) => sameBallot(ballot, other)));
      events.push({ ...source(), kind: 'message', from: flight.from - 1, to: flight.to - 1, message, delivery: 'delayed' });
    }
  }
  const labeled = ballots.map(({ round, node }) => ({ label: `${round}.${node}`, round, proposer: node - 1 }));
  return { actors, ballots: labeled, events, ignoredLines: [], ...NO_CAVEATS, assumptions: [] };
}

eachByTier(it, { slow: 1 }, [[2, propertySeed(1)], ...propertySeeds(2).map((seed): [number, number] => [6, seed])])(
  'completes and plays random runs of the engine with messages deleted (%i runs, seed %i)',
  (count, seed) => {
    const random = makeRandomStream(seed, 'deleted messages');
    for (let n = 0; n < count; n++) {
      const run = runAtRandom(random);
      for (const percent of [100, 80, 40]) {
        const finding = answerSequence(toSequence(run, () => randomBelow(random, 100) < percent))[0]!.findings[0]!;
        // Without some requests, the diagram is undecided, or a value breaks rule L3 as drawn. The footnote must then restore them.
        const footnote = percent < 100 && (finding.verdict === 'undecided' || finding.rule === 'L3') ? finding.completion : undefined;
        if (footnote === undefined) expect.soft(finding.verdict, `run ${n}, ${percent}%: ${finding.reason}`).toBe('yes');
        expect.soft((footnote ?? finding).scenario, `run ${n}, ${percent}%: ${finding.runNotes?.join(' ') ?? ''}`).not.toBeNull();
        if (percent === 100) expect.soft(finding.runNotes?.join(' '), `run ${n}`).not.toContain('separate proposer');
      }
    }
  },
);

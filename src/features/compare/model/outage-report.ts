// Reports which protocols recover in each partial-connectivity scenario, next to the claims of the Omni-Paxos paper.
import { formatSpan, joinWords, plural } from '../../../base/words.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import type { Cell, Comparison, Report } from './comparison.ts';
import { PAPER_SOURCE, PAPER_TIMEOUT_MILLIS, VARIANTS, type Claim } from './omni-paxos.ts';
import { measureOutage, OUTAGE_TIMEOUTS, OUTCOMES, SCENARIOS, type Outage, type Outcome } from './outage.ts';
import { BLE_NOTE, saySeeds } from './setup-notes.ts';
import { forSeeds, meanOf, type Measuring } from './trial.ts';

const SHOWN: Readonly<Record<Outcome, Cell>> = {
  stable: { text: 'Stable', tone: 'good' },
  unstable: { text: 'Leaders keep changing', tone: 'mixed' },
  unavailable: { text: 'Unavailable', tone: 'bad' },
};

/** Always uses the default cluster, because the scenarios determine the number of nodes. */
export function* outageReport({ seeds }: Comparison): Measuring<Report> {
  const rows: Cell[][] = [];
  const survivors: string[] = [];
  const differences: string[] = [];
  for (const { contender, guards, claims } of VARIANTS) {
    const name = `${contender.name}${guards ? ' + PV/CQ' : ''}`;
    const config = { ...DEFAULT_CONFIG, ...contender.settings, preVote: guards, checkQuorum: guards };
    const row: Cell[] = [{ text: name }];
    let survives = true;
    for (const scenario of SCENARIOS) {
      const outages = yield* forSeeds(config, seeds, (c) => measureOutage(c, scenario, `${scenario}: ${name}`));
      const stable = outages.every((o) => o.outcome === 'stable');
      const claim = claims?.[scenario];
      const differs = claim !== undefined && claim.stable !== stable;
      if (differs) differences.push(`${name} differs in “${scenario}”. ${claim.whyOther ?? 'Open the run to see why.'}`);
      row.push(cellOf(outages, claim === undefined ? [] : [sayClaim(claim, differs)]));
      survives &&= stable;
    }
    rows.push(row);
    if (survives) survivors.push(name);
  }
  const claimed = VARIANTS.filter((v) => v.claims !== null).length * SCENARIOS.length;
  return {
    question: 'Which protocol recovers when only some links fail?',
    answer: `Stable in all three scenarios: ${joinWords(survivors) || 'none'}. Synod agrees with ${claimed - differences.length} of the ${claimed} claims of the Omni-Paxos paper that it can test.`,
    tables: [
      {
        title: 'Partial connectivity (PV/CQ: pre-vote and check-quorum are on; T: one election time-out)',
        head: ['Protocol', ...SCENARIOS],
        rows,
      },
    ],
    notes: [
      'Quorum loss: five nodes, and only the links of one follower, the hub, still work. Constrained election: the same, but the hub has lost the leader too, and its log is behind. Chain: three nodes, and only the links of the hub work.',
      ...differences,
      `The links stay cut for ${OUTAGE_TIMEOUTS} T, with T = ${formatSpan(DEFAULT_CONFIG.electionTimeoutMicros)}. “Stable” means answers and no new leader in the second half. The paper’s table knows only stable and unavailable, so leaders that keep changing count as agreeing with “unavailable”. “Down” is the longest time without an answer. ${saySeeds(seeds)} A cell names the worst outcome, and its run is the worst one.`,
      `${BLE_NOTE} Its row has the paper’s claims for Omni-Paxos, but its log replication is that of Multi-Paxos.`,
      PAPER_SOURCE,
    ],
  };
}

const inTimeouts = (n: number): string => `${n.toFixed(1)} T`;

function sayClaim({ stable, downMillis }: Claim, differs: boolean): string {
  const down = downMillis === undefined ? '' : `, ${stable ? '' : 'but measured '}down ${inTimeouts(downMillis / PAPER_TIMEOUT_MILLIS)}`;
  return `Paper${differs ? ' differs' : ''}: ${stable ? 'stable' : 'unavailable'}${down}`;
}

function cellOf(outages: readonly Outage[], claim: readonly string[]): Cell {
  const worst = [...outages].sort(
    (a, b) => OUTCOMES.indexOf(b.outcome) - OUTCOMES.indexOf(a.outcome) || b.downTimeouts - a.downTimeouts,
  )[0]!;
  const alike = outages.filter((o) => o.outcome === worst.outcome).length;
  const answered = outages.filter((o) => o.outcome !== 'unavailable');
  const { text, tone } = SHOWN[worst.outcome];
  return {
    text: alike === outages.length ? text : `${text} in ${alike} of ${outages.length} runs`,
    details: [...(answered.length === 0 ? [] : [sayDownTime(answered)]), ...claim],
    tone,
    run: worst.run,
  };
}

function sayDownTime(outages: readonly Outage[]): string {
  const downs = outages.map((o) => o.downTimeouts);
  const leaders = Math.round(meanOf(outages, (o) => o.leaders));
  return `down ${inTimeouts(meanOf(downs, Number))}, at most ${inTimeouts(Math.max(...downs))}, ${plural(leaders, 'new leader')}`;
}

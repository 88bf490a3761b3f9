// Measures which protocols recover in the three partial-connectivity scenarios of the Omni-Paxos paper, and reports the results next to
// the paper's claims. In each scenario, at least one node still reaches a majority.
import { formatDuration, formatWordList, pluralize, phrase, perNotation, type NodeId } from '../../../../base/index.ts';
import { formatSampleRange, sampleMean } from '../../../../core/metrics/seed-statistics.ts';
import { DEFAULT_CONFIG, initialMembers, type SimulationInput, type WorldConfig } from '../../../../core/sim/index.ts';
import {
  COMPARED_MULTI_PAXOS,
  COMPARED_PAXOS_BLE,
  COMPARED_RAFT,
  type ComparedProtocol,
  type ComparisonReport,
  type ComparisonTable,
  type ProtocolComparison,
  type ReportCell,
  type MeasuredRun,
} from './comparison.ts';
import { BLE_FOOTNOTE_TEXT, describeCaveats, describeSeeds, resultCell } from './report-parts.ts';
import { measureEachSeed, MeasurementTrial, type MeasurementTask } from './trial.ts';

const OUTAGE_SCENARIOS = ['Quorum loss', 'Constrained election', 'Chain'] as const;
type OutageScenario = (typeof OUTAGE_SCENARIOS)[number];

/**
 * Outcome in the second half of the outage. `stable`: replies under one leader. `unstable`: replies, but also leader changes.
 * `unavailable`: no replies.
 */
const OUTAGE_OUTCOMES = ['stable', 'unstable', 'unavailable'] as const;
type OutageOutcome = (typeof OUTAGE_OUTCOMES)[number];

interface OutageMeasurement {
  readonly outcome: OutageOutcome;
  /** The longest time without a reply, in election timeouts. */
  readonly downTimeouts: number;
  /** The number of elections won during the outage. */
  readonly leaders: number;
  readonly run: MeasuredRun;
}

const OUTAGE_LENGTH_IN_TIMEOUTS = 60;

const cutBoth = (a: NodeId, b: NodeId): readonly SimulationInput[] => [
  { kind: 'cut', from: a, to: b },
  { kind: 'cut', from: b, to: a },
];
const cutAmong = (nodes: readonly NodeId[]): readonly SimulationInput[] =>
  nodes.flatMap((a, i) => nodes.slice(i + 1).flatMap((b) => cutBoth(a, b)));

function measureOutage(cluster: WorldConfig, scenario: OutageScenario, title: string): OutageMeasurement {
  const nodes = scenario === 'Chain' ? 3 : 5;
  const timeout = cluster.electionTimeoutMicros;
  // Use a short client timeout, so that the result reflects the protocol's recovery time and not the clients' retry delay.
  const trial = new MeasurementTrial({ ...cluster, nodes, clients: 2, clientTimeoutMicros: timeout >> 1 });
  const leader = trial.warmUp();
  const followers = initialMembers(nodes).filter((n) => n !== leader);
  // The hub is the node that keeps its links. Node IDs break ties between ballots, so each seed picks another hub.
  const hub = followers[cluster.seed % followers.length]!;
  if (scenario === 'Constrained election') {
    // Disconnect `hub` from the leader long enough to miss log entries, but for less than its election timeout.
    trial.apply(...cutBoth(leader, hub));
    trial.run(0.5);
  }
  trial.apply(...cutAmong(initialMembers(nodes).filter((n) => n !== hub)));

  const half = trial.now + (OUTAGE_LENGTH_IN_TIMEOUTS * timeout) / 2;
  let [answeredAt, electedAt, down, leaders] = [trial.now, 0, 0, 0];
  trial.run(OUTAGE_LENGTH_IN_TIMEOUTS, (r) => {
    if (r.notes.some((n) => n.kind === 'lead')) {
      leaders++;
      electedAt = r.at;
    }
    if (r.worldNotes.some((n) => n.kind === 'answered')) {
      down = Math.max(down, r.at - answeredAt);
      answeredAt = r.at;
    }
  });
  const silentAtEnd = trial.now - answeredAt;
  const outcome: OutageOutcome = answeredAt < half ? 'unavailable' : electedAt > half || silentAtEnd > timeout ? 'unstable' : 'stable';
  const downTimeouts = Math.max(down, silentAtEnd) / timeout;
  return { outcome, downTimeouts, leaders, run: trial.asRun(title) };
}

// The results that the Omni-Paxos paper reports for each protocol and scenario. None of these are measured by Synod.
const OMNI_PAXOS_CITATION =
  'The paper: Ng, Haridi and Carbone, “Omni-Paxos: Breaking the Barriers of Partial Connectivity”, EuroSys 2023. Its Table 1 is taken from the authors’ site, omnipaxos.com. Its downtimes are from their plot data (haraldng/omnipaxos-artifacts on GitHub; T = 500 ms, one minute).';

/** The election timeout at which the authors measured `downMillis`. */
const OMNI_PAXOS_TIMEOUT_MS = 500;

interface OmniPaxosPaperResult {
  /** From Table 1 of the Omni-Paxos paper: true for stable progress, false for unavailable. */
  readonly stable: boolean;
  readonly downMillis?: number;
  /** Explanation shown only if the simulated result differs from the result in the Omni-Paxos paper. */
  readonly explanation?: string;
}

interface OutageProtocolVariant {
  readonly contender: ComparedProtocol;
  /** Whether pre-vote and check-quorum are enabled. */
  readonly guards: boolean;
  /** Null if the paper does not cover this variant. */
  readonly claims: Readonly<Record<OutageScenario, OmniPaxosPaperResult>> | null;
}

const outageProtocolVariants = perNotation((): readonly OutageProtocolVariant[] => [
  {
    contender: COMPARED_MULTI_PAXOS,
    guards: false,
    claims: {
      'Quorum loss': {
        stable: false,
        explanation: `In the paper the hub still hears the old leader, so it never starts an election. In Synod the isolated nodes send Prepares with higher ${phrase('ballots')}. The hub promises, stops following the old leader, times out and wins.`,
      },
      'Constrained election': { stable: true, downMillis: 1255 },
      Chain: { stable: false },
    },
  },
  { contender: COMPARED_MULTI_PAXOS, guards: true, claims: null },
  {
    contender: COMPARED_PAXOS_BLE,
    guards: false,
    claims: {
      'Quorum loss': { stable: true, downMillis: 2047 },
      'Constrained election': { stable: true, downMillis: 1438 },
      Chain: { stable: true },
    },
  },
  { contender: COMPARED_PAXOS_BLE, guards: true, claims: null },
  {
    contender: COMPARED_RAFT,
    guards: false,
    claims: {
      'Quorum loss': {
        stable: false,
        downMillis: 1824,
        explanation:
          'Higher terms from the isolated nodes depose the leader, and the hub wins when its random timeout expires first. Nothing guarantees that. Raft also recovers in the authors’ own measurement.',
      },
      'Constrained election': { stable: false },
      Chain: {
        stable: false,
        explanation:
          'Under load the isolated node’s log falls behind, so it can depose the leader but cannot win. Sooner or later the hub wins. Every node hears the hub, so the elections end.',
      },
    },
  },
  {
    contender: COMPARED_RAFT,
    guards: true,
    claims: { 'Quorum loss': { stable: true, downMillis: 1548 }, 'Constrained election': { stable: false }, Chain: { stable: true } },
  },
]);

const OUTCOME_CELLS: Readonly<Record<OutageOutcome, ReportCell>> = {
  stable: { text: 'Stable', tone: 'good' },
  unstable: { text: 'Leaders keep changing', tone: 'mixed' },
  unavailable: { text: 'Unavailable', tone: 'bad' },
};

interface OutageCase {
  readonly contender: ComparedProtocol;
  readonly guards: boolean;
  readonly scenario: OutageScenario;
  readonly stable: boolean;
  readonly outages: readonly OutageMeasurement[];
}

/** Always uses the default cluster, because the scenarios determine the number of nodes. */
export function* partialConnectivityReport({ seeds }: ProtocolComparison): MeasurementTask<ComparisonReport> {
  const rows: ReportCell[][] = [];
  const cases: OutageCase[] = [];
  const survivors: string[] = [];
  const differences: string[] = [];
  for (const { contender, guards, claims } of outageProtocolVariants()) {
    const name = `${contender.name}${guards ? ' + PV/CQ' : ''}`;
    const config = { ...DEFAULT_CONFIG, ...contender.settings, preVote: guards, checkQuorum: guards };
    const row: ReportCell[] = [{ text: name }];
    for (const scenario of OUTAGE_SCENARIOS) {
      const outages = yield* measureEachSeed(config, seeds, (c) => measureOutage(c, scenario, `${scenario}: ${name}`));
      const stable = outages.every((o) => o.outcome === 'stable');
      cases.push({ contender, guards, scenario, stable, outages });
      const claim = claims?.[scenario];
      const differs = claim !== undefined && claim.stable !== stable;
      if (differs) differences.push(`${name} differs in “${scenario}”. ${claim.explanation ?? 'Open the run to see why.'}`);
      row.push(cellOf(outages, claim === undefined ? [] : [describeClaim(claim, differs)]));
    }
    rows.push(row);
    if (cases.slice(-OUTAGE_SCENARIOS.length).every((c) => c.stable)) survivors.push(name);
  }
  const title = 'Partial connectivity (PV/CQ: pre-vote and check-quorum are on; T: one election timeout)';
  const claimed = outageProtocolVariants().filter((v) => v.claims !== null).length * OUTAGE_SCENARIOS.length;
  return {
    question: 'Which protocol recovers when only some links fail?',
    answer: `Stable in every run of all three scenarios: ${formatWordList(survivors) || 'none'}. Synod agrees with ${claimed - differences.length} of the ${claimed} claims of the Omni-Paxos paper that it can test.`,
    tables: [{ title, head: ['Protocol', ...OUTAGE_SCENARIOS], rows }, downtimeTable(cases)],
    notes: [
      'Quorum loss: five nodes, and only the links of one follower, the hub, still work. Constrained election: the same, but the hub has lost the leader too, and its log is behind. Chain: three nodes, and only the links of the hub work.',
      ...differences,
      `The links stay cut for ${OUTAGE_LENGTH_IN_TIMEOUTS} T, with T = ${formatDuration(DEFAULT_CONFIG.electionTimeoutMicros)}. “Stable” means that in the second half of that time, clients get replies and no new leader is elected. The paper reports only “stable” or “unavailable”, so “Leaders keep changing” counts as “unavailable”. Downtime is the longest time without a reply. ${describeSeeds(seeds)} A cell shows the worst outcome and opens the worst run.`,
      `${BLE_FOOTNOTE_TEXT} The BLE row is compared with the paper’s claims for Omni-Paxos, but it uses Multi-Paxos log replication.`,
      ...describeCaveats(DEFAULT_CONFIG),
      OMNI_PAXOS_CITATION,
    ],
  };
}

/** Compares the downtime of Multi-Paxos and Raft under equal settings, in the scenarios from which both recover. */
function downtimeTable(cases: readonly OutageCase[]): ComparisonTable {
  const compare = (guards: boolean, scenario: OutageScenario): ReportCell => {
    const pair = cases.filter(
      (c) => c.guards === guards && c.scenario === scenario && [COMPARED_MULTI_PAXOS, COMPARED_RAFT].includes(c.contender),
    );
    const unstable = pair.filter((c) => !c.stable).map((c) => c.contender.name);
    if (unstable.length > 0) return { text: `Not compared: no stable recovery in ${formatWordList(unstable)}` };
    return resultCell(pair.map((c) => ({ name: c.contender.name, sample: c.outages.map((o) => o.downTimeouts) })));
  };
  return {
    title: 'Downtime of Multi-Paxos and Raft',
    head: ['Settings', ...OUTAGE_SCENARIOS],
    rows: [false, true].map((guards) => [
      { text: guards ? 'With PV/CQ' : 'Without PV/CQ' },
      ...OUTAGE_SCENARIOS.map((s) => compare(guards, s)),
    ]),
  };
}

const formatTimeouts = (n: number): string => `${n.toFixed(1)} T`;

function describeClaim({ stable, downMillis }: OmniPaxosPaperResult, differs: boolean): string {
  const down =
    downMillis === undefined ? '' : `, ${stable ? '' : 'but measured '}downtime ${formatTimeouts(downMillis / OMNI_PAXOS_TIMEOUT_MS)}`;
  return `Paper${differs ? ' differs' : ''}: ${stable ? 'stable' : 'unavailable'}${down}`;
}

function cellOf(outages: readonly OutageMeasurement[], claim: readonly string[]): ReportCell {
  const worst = [...outages].sort(
    (a, b) => OUTAGE_OUTCOMES.indexOf(b.outcome) - OUTAGE_OUTCOMES.indexOf(a.outcome) || b.downTimeouts - a.downTimeouts,
  )[0]!;
  const worstCount = outages.filter((o) => o.outcome === worst.outcome).length;
  const answered = outages.filter((o) => o.outcome !== 'unavailable');
  const { text, tone } = OUTCOME_CELLS[worst.outcome];
  return {
    text: worstCount === outages.length ? text : `${text} in ${worstCount} of ${outages.length} runs`,
    details: [...(answered.length === 0 ? [] : [describeDowntime(answered)]), ...claim],
    tone,
    run: worst.run,
  };
}

function describeDowntime(outages: readonly OutageMeasurement[]): string {
  const downs = outages.map((o) => o.downTimeouts);
  const leaders = Math.round(sampleMean(outages.map((o) => o.leaders)));
  const range = new Set(downs.map(formatTimeouts)).size > 1 ? `, range ${formatSampleRange(downs, formatTimeouts)}` : '';
  return `Downtime ${formatTimeouts(sampleMean(downs))}${range}, ${pluralize(leaders, 'new leader')}`;
}

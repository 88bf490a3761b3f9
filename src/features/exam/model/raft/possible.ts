// “Which log is impossible?” The table omits the last server, and each option completes the table with a log for that server.
import { formatNodeList } from '../../../../base/format.ts';
import { pickRandom, randomBetween, type RandomStream } from '../../../../base/prng.ts';
import { defineTemplate, itemsIn, type DraftItem, type QuestionDraft } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween, shuffled } from '../sampling.ts';
import { compareLogs, isPrefixOf, lastTermOf, toRaftTable, type RaftServer, type TermLog } from './logs.ts';
import { BEST_LOG_ONLY } from './misconceptions.ts';
import { drawRaftCluster, type RaftCluster, type RaftClusterSize } from './random-cluster.ts';
import { majorityOf } from '../../../../base/majority.ts';

type MisconceptionId = 'noConflicts' | 'noUniqueEntries' | 'hasCommitted' | 'bestLogOnly';

interface Decoy {
  readonly log: TermLog;
  readonly explanation: string;
  readonly misconception: MisconceptionId | null;
}

const SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 5, length: 5, leaders: 3 },
  medium: { nodes: 5, length: 6, leaders: 3 },
  hard: { nodes: 5, length: 6, leaders: 4 },
};
const HIDDEN_NODE = 5;
const MIN_OPTION_LENGTH = 3;

export const RAFT_POSSIBLE = defineTemplate<MisconceptionId>({
  form: 'exception',
  rule: 'Terms never decrease along a log. Two logs that have the same term at an index are identical up to that index. An entry’s creator won an election, with a log at least as up to date as those of a majority.',
  misconceptions: {
    noConflicts: {
      name: 'A log cannot conflict with the latest leader’s log',
      correction: 'A server keeps conflicting entries until a later leader reaches it.',
    },
    noUniqueEntries: {
      name: 'Every entry is also in another log',
      correction: 'An entry can remain on a single server, after later leaders have overwritten the other copies.',
    },
    hasCommitted: {
      name: 'Every server has the committed entries',
      correction: 'An entry is committed by a majority, so the other servers may lack it.',
    },
    bestLogOnly: BEST_LOG_ONLY,
  },
  targets: { easy: ['noConflicts', 'hasCommitted'], medium: ['noUniqueEntries', 'noConflicts'], hard: ['bestLogOnly'] },
  draft: draftPossibleLog,
});

function draftPossibleLog(random: RandomStream, difficulty: QuestionDifficulty): QuestionDraft<MisconceptionId> | null {
  const cluster = drawRaftCluster(random, SIZES[difficulty], 1);
  if (cluster === null) return null;
  // A hard question adds a term whose election the hidden server may have won.
  const term = cluster.leaderships.at(-1)!.term + (difficulty === 'hard' ? 1 : 0);
  const servers = difficulty === 'hard' ? cluster.servers.map((server) => ({ ...server, term })) : cluster.servers;
  const followerDecoys = shuffled(random, listFollowerLogs(cluster));
  if (followerDecoys.length === 0) return null;
  const followerLogs = followerDecoys.map(({ log }) => log);
  const impossible = IMPOSSIBLE_LOGS[difficulty](random, pickRandom(random, followerLogs), servers);
  const leaderDecoys = difficulty === 'hard' ? followerLogs.flatMap((log) => toLeaderDecoy(log, servers, term) ?? []) : [];
  // Two possible logs must also end in the new term, or the impossible log would stand out.
  if (difficulty === 'hard' && leaderDecoys.length < 2) return null;
  const pool = [...leaderDecoys.slice(0, 2), ...followerDecoys];
  const firstOfEach = pool.filter(
    (decoy) => decoy.misconception !== null && pool.find((d) => d.misconception === decoy.misconception) === decoy,
  );
  const decoys = [...new Set([...leaderDecoys.slice(0, 2), ...firstOfEach, ...pool])].slice(0, 3);
  if (impossible === null || decoys.length < 3) return null;
  const toItem = (log: TermLog): DraftItem => ({
    label: log.join(' '),
    claim: { kind: 'possible' },
    table: toRaftTable([...servers, { term, log }]),
  });
  const items = [toItem(impossible), ...decoys.map(({ log, explanation }) => ({ ...toItem(log), explanation }))];
  return {
    setup: `A Raft cluster has ${HIDDEN_NODE} servers. The table shows the current term and the log of each server except n${HIDDEN_NODE}. A cell shows the term of its entry.`,
    table: toRaftTable(servers),
    prompt: `n${HIDDEN_NODE} is in term ${term}. Each option lists the terms of its entries, starting at index 1. Which log is impossible?`,
    items,
    mistakes: Object.fromEntries(
      decoys.flatMap(({ misconception }, index) => (misconception === null ? [] : [[misconception, 2 << index]])),
    ),
    formatAnswer: (answer) => itemsIn(items, answer)[0]!.label,
    isClear: (answer) => answer === 1,
  };
}

/** The hidden server took no part in any election, so it may hold any prefix of any leader's log. */
function listFollowerLogs({ servers, leaderships }: RaftCluster): Decoy[] {
  const latest = leaderships.at(-1)!;
  const findMisconception = (log: TermLog): MisconceptionId | null => {
    const copies = (prefix: TermLog): number => servers.filter((server) => isPrefixOf(prefix, server.log)).length;
    if (copies(log) === 0) return 'noUniqueEntries';
    if (!isPrefixOf(log, latest.log)) return 'noConflicts';
    const lacksCommitted = log.length < latest.log.length && lastTermOf(log) < latest.term;
    const firstOfLatestTerm = latest.log.slice(0, latest.log.indexOf(latest.term) + 1);
    return lacksCommitted && copies(firstOfLatestTerm) >= majorityOf(HIDDEN_NODE) ? 'hasCommitted' : null;
  };
  return leaderships.flatMap(({ term, log: leaderLog }) =>
    integersBetween(Math.max(MIN_OPTION_LENGTH, leaderLog.indexOf(term) + 1), leaderLog.length).map((length) => {
      const log = leaderLog.slice(0, length);
      const explanation = `n${HIDDEN_NODE} may have received the entries up to index ${length} from the leader of term ${term}, and no entries since.`;
      return { log, explanation, misconception: findMisconception(log) };
    }),
  );
}

const votersFor = (log: TermLog, servers: readonly RaftServer[]): number[] => [
  ...servers.flatMap((server, index) => (compareLogs(log, server.log) >= 0 ? [index + 1] : [])),
  HIDDEN_NODE,
];

/** Returns the log of the hidden server after it won `term` with `log`, or null if it could not win. */
function toLeaderDecoy(log: TermLog, servers: readonly RaftServer[], term: number): Decoy | null {
  const voters = votersFor(log, servers);
  if (voters.length < majorityOf(HIDDEN_NODE)) return null;
  return {
    log: [...log, term],
    explanation: `With the log ${log.join(' ')}, n${HIDDEN_NODE} may have won term ${term} with the votes of ${formatNodeList(voters)}, and then appended an entry.`,
    misconception: voters.length < HIDDEN_NODE ? 'bestLogOnly' : null,
  };
}

type LogCorruption = (random: RandomStream, log: TermLog, servers: readonly RaftServer[]) => TermLog | null;

/** Each difficulty breaks one rule. The result is null if the possible log `log` offers no way to break that rule. */
const IMPOSSIBLE_LOGS: Readonly<Record<QuestionDifficulty, LogCorruption>> = {
  // Terms decrease.
  easy(random, log) {
    const at = randomBetween(random, 1, log.length - 2);
    return log[at]! < log[at + 1]! ? [...log.slice(0, at), log[at + 1]!, log[at]!, ...log.slice(at + 2)] : null;
  },
  // The log shares an entry with another log, but differs before that entry.
  medium(random, log, servers) {
    const at = randomBetween(random, 1, log.length - 2);
    const changed = log.map((term, index) => (index === at ? log[at + pickRandom(random, [-1, 1])]! : term));
    const breaksMatching = ({ log: other }: RaftServer): boolean =>
      changed.some((term, index) => other[index] === term && !isPrefixOf(changed.slice(0, index), other));
    return servers.some(breaksMatching) ? changed : null;
  },
  // The server has an entry of the newest term, but could not have won that term.
  hard: (_, log, servers) => (votersFor(log, servers).length < majorityOf(HIDDEN_NODE) ? [...log, servers[0]!.term] : null),
};

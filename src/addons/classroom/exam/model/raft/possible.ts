// “Which log is impossible?” The table omits the last server, and each option gives that server a log. Three leaders have each appended a
// branch to the entries of term 1, and each branch has one option. The options are drawn first, and then one branch of the table is moved,
// so only the table shows which option is impossible.
import { nodeName, pickRandom, randomBetween, shuffled } from '../../../../../base/index.ts';
import { draftExceptionOptions } from '../exception-draft.ts';
import { defineTemplate, type DraftItem } from '../question-template.ts';
import { integersBetween, percentChance } from '../sampling.ts';
import { countSharedEntries, toRaftTable, votersFor, type RaftServer, type TermLog } from './logs.ts';
import { BEST_LOG_ONLY, CELL_LEGEND_MESSAGE, describeShare } from './wording.ts';

type MisconceptionId = 'noConflicts' | 'noUniqueEntries' | 'bestLogOnly';

/** A log that an option gives to the hidden server. */
interface OptionLog {
  readonly log: TermLog;
  /** Why the log is possible or impossible. */
  readonly reason: string;
}

/** A possible log. */
interface Distractor extends OptionLog {
  readonly misconception: MisconceptionId | null;
}

/** Three branches need three further servers that elect each of their leaders. The seventh server is hidden. */
const VOTERS = 3;
const HIDDEN_NODE = 7;

interface Branch {
  readonly term: number;
  /** The number of entries of term 1 before the branch. */
  readonly start: number;
  readonly length: number;
}

const toLog = ({ term, start, length }: Branch): TermLog => integersBetween(1, length).map((index) => (index > start ? term : 1));

export const RAFT_POSSIBLE = defineTemplate<MisconceptionId>({
  form: 'exception',
  rule: 'Terms never decrease along a log. Two logs that have the same term at an index are identical up to that index. An entry’s creator won an election, with a log at least as up to date as those of a majority.',
  verdicts: { yes: 'Possible', no: 'Impossible' },
  misconceptions: {
    noConflicts: {
      belief: 'A log cannot conflict with the latest leader’s log',
      correction: 'A server keeps conflicting entries until a later leader reaches it.',
    },
    noUniqueEntries: {
      belief: 'Every entry is also in another log',
      correction: 'An entry can remain on a single server, after later leaders have overwritten the other copies.',
    },
    bestLogOnly: BEST_LOG_ONLY,
  },
  recipes: {
    easy: [['noConflicts', 'noUniqueEntries']],
    medium: [
      ['noConflicts', 'noUniqueEntries'],
      ['noUniqueEntries', 'noConflicts'],
    ],
    hard: [['bestLogOnly', 'noConflicts']],
  },
  draft(random, difficulty) {
    const starts = difficulty === 'easy' ? [1, 2] : [1, 2, 3];
    const minLength = starts.length + 1;
    const maxLength = 2 * starts.length;
    let lastTerm = 1;
    const offered = integersBetween(1, 3).map((): Branch => {
      lastTerm += percentChance(random, 25) ? 2 : 1;
      return { term: lastTerm, start: pickRandom(random, starts), length: randomBetween(random, minLength, maxLength) };
    });
    const key = pickRandom(random, offered);
    const otherStarts = starts.filter((start) => start !== key.start);
    const actual = offered.map((branch): Branch => {
      const start = branch === key ? pickRandom(random, otherStarts) : branch.start;
      return { ...branch, start, length: randomBetween(random, branch.length, maxLength) };
    });
    // A voter was behind all three leaders, and may since have received entries from the last.
    const voters = integersBetween(1, VOTERS).map((): RaftServer => {
      const reach = difficulty === 'medium' && percentChance(random, 30) ? maxLength : Math.min(...actual.map(({ start }) => start));
      return { term: lastTerm, log: toLog(actual.at(-1)!).slice(0, randomBetween(random, 1, reach)) };
    });
    // A hard question adds a term whose election the hidden server may have won.
    const term = lastTerm + (difficulty === 'hard' ? 1 : 0);
    const leaders = actual.map((branch) => ({ term: branch.term, log: toLog(branch) }));
    const servers = shuffled(random, [...leaders, ...voters]).map((server) => (term > lastTerm ? { ...server, term } : server));
    const logs = servers.map((server) => server.log);
    const trunk = integersBetween(1, minLength).map(() => 1);
    const reason = `${nodeName(HIDDEN_NODE)} may have been the leader of term 1, and received no entries since.`;
    const distractors = offered
      .filter((branch) => branch !== key)
      .map((branch): Distractor => {
        const misconception = branch.term < lastTerm ? 'noConflicts' : null;
        return { log: toLog(branch), reason: explainFollowerLog(branch.term), misconception };
      });
    const first: Distractor =
      term > lastTerm ? toLeaderDistractor(trunk, logs, term) : { log: trunk, reason, misconception: 'noUniqueEntries' };
    const toItem = (option: OptionLog): DraftItem => ({
      label: formatTerms(option.log),
      claim: { kind: 'possible' },
      table: toRaftTable([...servers, { term, log: option.log }]),
      explain: () => option.reason,
    });
    return {
      setup: `A Raft cluster has ${HIDDEN_NODE} servers. The table shows the current terms and the logs of all except ${nodeName(HIDDEN_NODE)}. ${CELL_LEGEND_MESSAGE}`,
      table: toRaftTable(servers),
      prompt: `${nodeName(HIDDEN_NODE)} is in term ${term}. Each option lists the terms of its entries, starting at index 1. Which log is impossible?`,
      ...draftExceptionOptions(findLogMismatch(toLog(key), logs)!, [first, ...distractors], toItem, ({ misconception }) => misconception),
    };
  },
});

/** With only spaces between them, the terms would look like one number. */
const formatTerms = (log: TermLog): string => log.join(', ');

const explainFollowerLog = (term: number): string =>
  `${nodeName(HIDDEN_NODE)} may have received this log from the leader of term ${term}, and nothing since.`;

/** Returns the log of the hidden server after it won `term` with `log`. The three voters elect it, and the three leaders do not. */
function toLeaderDistractor(log: TermLog, logs: readonly TermLog[], term: number): Distractor {
  const voters = votersFor([...logs, log], log);
  return {
    log: [...log, term],
    reason: `With the log “${formatTerms(log)}”, ${nodeName(HIDDEN_NODE)} may have won term ${term}: ${describeShare(voters, HIDDEN_NODE)} could vote for it.`,
    misconception: 'bestLogOnly',
  };
}

/** Returns null unless `log` breaks Log Matching with one of `logs`. */
function findLogMismatch(log: TermLog, logs: readonly TermLog[]): OptionLog | null {
  for (const [server, other] of logs.entries()) {
    const shared = countSharedEntries(log, other);
    const match = log.findIndex((term, index) => index > shared && other[index] === term);
    if (match >= 0)
      return {
        log,
        reason: `This log and the log of ${nodeName(server + 1)} have the same term at index ${match + 1}, but differ at index ${shared + 1}.`,
      };
  }
  return null;
}

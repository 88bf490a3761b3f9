// Further mistakes and safe variants. Each is one or two functions, most of them an edit of the reference.
import { assert } from '../../../base/index.ts';
import type { RuleFunctionName } from '../../../consensus/rule-code.ts';
import type { RulePropertyId } from '../properties.ts';
import { REFERENCE_FUNCTIONS } from '../reference.ts';

function edit(name: RuleFunctionName, before: string, after: string): string {
  assert(REFERENCE_FUNCTIONS[name].includes(before), `${name} contains ${before}`);
  return `${REFERENCE_FUNCTIONS[name].replace(before, after)}\n`;
}

const withBody = (name: RuleFunctionName, body: string): string => `${REFERENCE_FUNCTIONS[name].split('\n')[0]}\n  ${body}\n}\n`;
const proposing = (expression: string): string => withBody('valueToPropose', `return votes.length === 0 ? wanted : ${expression};`);

const REFUSE = 'if (m.ballot < node.promised) return reject();';
const RAISE = 'node.promised = m.ballot;';
const STORE = 'node.vote = { ballot: m.ballot, value: m.value };';
const MAJORITY = '> size / 2';

/** Each mistake has all the properties that it violates, in the order of a report. */
export const MORE_MISTAKES: Readonly<Record<string, readonly [source: string, ...properties: RulePropertyId[]]>> = {
  'promises every ballot': [edit('onPrepare', REFUSE, ''), 'prepare-keeps-promise'],
  'compares only rounds in Prepare': [edit('onPrepare', 'm.ballot < node.promised', 'm.ballot + 50 < node.promised'), 'prepare-keeps-promise'],
  'forgets the promise': [edit('onPrepare', RAISE, ''), 'prepare-records-promise'],
  'reports only the last vote': [edit('onPrepare', 'node.votes', 'node.votes.slice(-1)'), 'prepare-reports-votes'],
  'reports only recent votes': [edit('onPrepare', 'node.votes', 'node.votes.filter((v) => m.ballot - v.ballot < 1000)'), 'prepare-reports-votes'],
  'reports no no-ops': [edit('onPrepare', 'node.votes', 'node.votes.filter((v) => v.value !== NOOP)'), 'prepare-reports-votes'],
  'reports each value once': [edit('onPrepare', 'node.votes', '[...new Map(node.votes.map((v) => [v.value, v])).values()]'), 'prepare-reports-votes'],
  'reports votes with the new ballot': [edit('onPrepare', 'node.votes', 'node.votes.map((v) => ({ ...v, ballot: m.ballot }))'), 'prepare-reports-votes'],
  'syncs before the promise changes': [withBody('onPrepare', `${REFUSE} fsync(); ${RAISE} promise(node.votes);`), 'prepare-waits-for-fsync'],
  'promises only once': [edit('onPrepare', 'm.ballot < node.promised', 'node.promised > 0'), 'prepare-is-answered'],
  'syncs after the reply': [withBody('onAccept', `${REFUSE} ${RAISE} ${STORE} accepted(); fsync();`), 'accept-waits-for-fsync'],
  'keeps the first vote': [edit('onAccept', 'node.vote =', 'node.vote ??='), 'accept-records-vote'],
  'keeps the old ballot of an equal value': [edit('onAccept', STORE, `if (node.vote?.value !== m.value) ${STORE}`), 'accept-records-vote'],
  'stores a vote before it rejects': [edit('onAccept', REFUSE, `${STORE} ${REFUSE}`), 'accept-keeps-vote'],
  'compares with the vote, not the promise': [edit('onAccept', '< node.promised', '< node.vote?.ballot'), 'accept-respects-promise', 'accept-keeps-promise'],
  'never votes for another value': [edit('onAccept', REFUSE, `${REFUSE} if (node.vote && node.vote.value !== m.value) return reject();`), 'accept-is-answered'],
  'counts duplicate promises': [edit('isElected', 'new Set(current.map((p) => p.from)).size', 'current.length'), 'elected-ignores-duplicates'],
  'makes a set of reply objects': [edit('isChosen', '.map((r) => r.from)', ''), 'chosen-ignores-duplicates'],
  'counts old Accepted messages': [edit('isChosen', '===', '<='), 'chosen-ignores-old-ballots'],
  'is elected by any reply': [withBody('isElected', 'return true;'), 'elected-by-quorum'],
  'counts itself twice': [edit('isElected', MAJORITY, `+ 1 ${MAJORITY}`), 'elected-by-quorum'],
  'counts its own vote before the sync': [edit('isChosen', '.size', '.add(ballot % 100).size'), 'chosen-by-quorum'],
  'is wrong only for nine nodes': [edit('isChosen', MAJORITY, '> Math.min(3, size / 2)'), 'chosen-by-quorum'],
  'compares the count with a fraction': [edit('isChosen', MAJORITY, '=== size / 2 + 1'), 'chosen-when-enough'],
  'waits for every promise': [edit('isElected', MAJORITY, '=== size'), 'elected-when-enough'],
  'is blocked by an old promise': [edit('isElected', MAJORITY, `${MAJORITY} && current.length === promises.length`), 'elected-when-enough'],
  'sorts ballots as text': [proposing('votes.find((v) => v.ballot === votes.map((w) => w.ballot).sort().at(-1)).value'), 'proposes-highest-vote'],
  'proposes the most frequent value': [proposing('votes.map((v) => [votes.filter((w) => w.value === v.value).length * 1e4 + v.ballot, v.value]).sort((a, b) => b[0] - a[0])[0][1]'), 'proposes-highest-vote'],
  'prefers a command to a no-op': [edit('valueToPropose', 'of votes', 'of votes.filter((w) => w.value !== NOOP)'), 'proposes-highest-vote'],
  'prefers its own value': [edit('valueToPropose', 'best === null ?', 'best === null || wanted !== NOOP ?'), 'proposes-reported-value', 'proposes-highest-vote'],
  'trusts a vote of the same leader': [withBody('isMyVoteChosen', 'return vote.ballot % 100 === leaderBallot % 100;'), 'distrusts-old-vote'],
  'counts the chosen slots': [withBody('applyThrough', 'return applied + chosen.length;'), 'apply-stops-at-gap'],
  'sorts slots as text': [withBody('applyThrough', 'return chosen.sort()[0] === applied + 1 ? applied + 1 : applied;'), 'apply-advances'],
  'executes a retry': [edit('isDuplicate', '<=', '<'), 'skips-last-command'],
  'skips the next command': [edit('isDuplicate', '<= lastSequence', '<= lastSequence + 1'), 'executes-new-command'],
  'restores the first vote': [edit('restore', 'node.vote =', 'node.vote ??='), 'restores-vote'],
  'compares a vote with the promise that it has just raised': [edit('restore', "=== 'vote'", "=== 'vote' && record.ballot > node.promised"), 'restores-vote'],
  'skips checkpoints': [edit('restore', 'node.promised =', "if (record.type !== 'checkpoint') node.promised ="), 'restores-checkpoint-promise'],
};

export const MORE_VARIANTS: Readonly<Record<string, string>> = {
  'is silent instead of rejecting': edit('onPrepare', ' reject()', '') + edit('onAccept', ' reject()', ''),
  'promises a lower ballot, but lowers nothing': withBody('onPrepare', 'node.promised = Math.max(node.promised, m.ballot); fsync(); promise(node.votes);'),
  'reports the votes below the ballot, in reverse': edit('onPrepare', 'node.votes', 'node.votes.filter((v) => v.ballot < m.ballot).reverse()'),
  'acknowledges an existing vote again': edit('onAccept', REFUSE, `if (node.vote?.ballot === m.ballot) { fsync(); return accepted(); } ${REFUSE}`),
  'compares with the vote instead of raising the promise': edit('onAccept', RAISE, 'if (m.ballot < node.vote?.ballot) return reject();'),
  'elects with all nodes and chooses with one': edit('isElected', MAJORITY, '=== size') + edit('isChosen', MAJORITY, '>= 1'),
  'skips Phase 1 in the lowest ballot': edit('isElected', MAJORITY, `${MAJORITY} || ballot === 101`),
  'chooses with half of the nodes': edit('isChosen', MAJORITY, '>= size / 2'),
  'breaks a tie with n1': (['isElected', 'isChosen'] as const).map((name) => edit(name, MAJORITY, `+ (current.some((r) => r.from === 1) ? 0.25 : 0) ${MAJORITY}`)).join(''),
  'succeeds at exactly the reply that makes a majority': edit('isChosen', MAJORITY, '=== Math.floor(size / 2) + 1'),
  'waits for its own vote': edit('isChosen', MAJORITY, `${MAJORITY} && current.some((r) => r.from === ballot % 100)`),
  'sorts the votes in place': proposing('votes.sort((a, b) => a.ballot - b.ballot).pop().value'),
  'trusts a vote from a higher ballot': edit('isMyVoteChosen', '===', '>='),
  'applies one slot in each call': edit('applyThrough', 'while', 'if'),
  'restores the ballot of the last record': edit('restore', 'Math.max(node.promised, record.ballot)', 'record.ballot'),
};

/** These mistakes are right on all small inputs. */
export const MISTAKES_IN_RUNS: typeof MORE_MISTAKES = {
  'counts a separate proposer as an acceptor': [edit('isElected', '.size', '.add(ballot % 100).size'), 'elected-by-quorum'],
  'skips Phase 1 in round 1': [edit('isElected', MAJORITY, `${MAJORITY} || ballot < 200`), 'elected-by-quorum'],
  'reports at most ten votes': [edit('onPrepare', 'node.votes', 'node.votes.slice(0, 10)'), 'prepare-reports-votes'],
  'skips gaps after slot 8': [edit('applyThrough', 'while', 'if (applied > 8) return Math.max(applied, ...chosen); while'), 'apply-stops-at-gap'],
  'knows only some sequence numbers': [edit('isDuplicate', 'return', 'return [1, 2, 3, 9, 10].includes(sequence) &&'), 'skips-last-command', 'skips-earlier-command'],
};

/** These acceptors are safe, but Synod's leader needs more. */
export const TEXTBOOK_VARIANTS: typeof MORE_MISTAKES = {
  'votes only in the promised ballot': [edit('onAccept', '<', '!=='), 'accept-needs-no-prepare'],
  'answers an Accept only once': [edit('onAccept', REFUSE, `${REFUSE} if (node.vote?.ballot === m.ballot) return;`), 'accept-is-answered-again'],
};

export const VOTE_KEEPS_FIRST_BALLOT: string = edit('onAccept', 'ballot: m.ballot', 'ballot: node.vote?.ballot ?? m.ballot');

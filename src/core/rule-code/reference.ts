// The built-in rules of Paxos, written as rule code.
import { RULE_FUNCTION_NAMES, type RuleFunctionName } from '../../consensus/rule-code.ts';

export const REFERENCE_FUNCTIONS: Readonly<Record<RuleFunctionName, string>> = {
  onPrepare: `function onPrepare(node, m) {
  if (m.ballot < node.promised) return reject();
  node.promised = m.ballot;
  fsync();
  promise(node.votes);
}`,
  onAccept: `function onAccept(node, m) {
  if (m.ballot < node.promised) return reject();
  node.promised = m.ballot;
  node.vote = { ballot: m.ballot, value: m.value };
  fsync();
  accepted();
}`,
  isElected: `function isElected(ballot, promises, size) {
  const current = promises.filter((p) => p.ballot === ballot);
  return new Set(current.map((p) => p.from)).size > size / 2;
}`,
  valueToPropose: `function valueToPropose(votes, wanted) {
  let best = null;
  for (const v of votes) if (best === null || v.ballot > best.ballot) best = v;
  return best === null ? wanted : best.value;
}`,
  isChosen: `function isChosen(ballot, replies, size) {
  const current = replies.filter((r) => r.ballot === ballot);
  return new Set(current.map((r) => r.from)).size > size / 2;
}`,
  isMyVoteChosen: `function isMyVoteChosen(vote, leaderBallot) {
  return vote.ballot === leaderBallot;
}`,
  applyThrough: `function applyThrough(applied, chosen) {
  while (chosen.includes(applied + 1)) applied++;
  return applied;
}`,
  isDuplicate: `function isDuplicate(sequence, lastSequence) {
  return sequence <= lastSequence;
}`,
  restore: `function restore(node, record) {
  node.promised = Math.max(node.promised, record.ballot);
  if (record.type === 'vote') node.vote = { ballot: record.ballot, value: record.value };
}`,
};

export const REFERENCE_SOURCE: string = RULE_FUNCTION_NAMES.map((name) => `${REFERENCE_FUNCTIONS[name]}\n`).join('\n');

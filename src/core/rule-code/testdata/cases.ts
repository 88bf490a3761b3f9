// Planted mistakes (`m`) and safe variants (`v`). Each replaces the same functions of the reference.
export const RULE_CASES = {
  'm01-no-votes-reported': `function onPrepare(node, m) {
  if (m.ballot < node.promised) return reject();
  node.promised = m.ballot;
  fsync();
  promise([]);
}`,
  'm03-last-report-wins': `function valueToPropose(votes) {
  let value = NOOP;
  for (const v of votes) value = v.value;
  return value;
}`,
  'm05-half-is-majority': `function isChosen(ballot, replies, size) {
  const from = replies.filter((r) => r.ballot === ballot).map((r) => r.from);
  return new Set(from).size >= Math.ceil(size / 2);
}
function isElected(ballot, promises, size) {
  const from = promises.filter((p) => p.ballot === ballot).map((p) => p.from);
  return new Set(from).size >= Math.ceil(size / 2);
}`,
  'm07-rounds-only': `function valueToPropose(votes) {
  let round = -1, value = NOOP;
  for (const v of votes)
    if (Math.floor(v.ballot / 100) > round) [round, value] = [Math.floor(v.ballot / 100), v.value];
  return value;
}`,
  'm09-accepted-without-vote': `function onAccept(node, m) {
  if (m.ballot >= node.promised) {
    node.promised = m.ballot;
    node.vote = { ballot: m.ballot, value: m.value };
  }
  fsync();
  accepted();
}`,
  'm11-old-promises-count': `function isElected(ballot, promises, size) {
  return new Set(promises.map((p) => p.from)).size > size / 2;
}`,
  'm13-vote-keeps-promise': `function onAccept(node, m) {
  if (m.ballot < node.promised) return reject();
  node.vote = { ballot: m.ballot, value: m.value };
  fsync();
  accepted();
}`,
  'm15-repeat-skips-fsync': `function onAccept(node, m) {
  if (m.ballot < node.promised) return reject();
  if (node.vote?.ballot === m.ballot) return accepted();
  node.promised = m.ballot;
  node.vote = { ballot: m.ballot, value: m.value };
  fsync();
  accepted();
}`,
  'm17-accept-needs-higher': `function onAccept(node, m) {
  if (m.ballot <= node.promised) return reject();
  node.promised = m.ballot;
  node.vote = { ballot: m.ballot, value: m.value };
  fsync();
  accepted();
}`,
  'm19-applies-past-gap': `function applyThrough(applied, chosen) {
  return Math.max(applied, ...chosen);
}`,
  'm21-restore-ignores-vote-ballot': `function restore(node, record) {
  if (record.type !== 'vote') node.promised = Math.max(node.promised, record.ballot);
  if (record.type === 'vote') node.vote = { ballot: record.ballot, value: record.value };
}`,
  'm23-duplicate-only-if-equal': `function isDuplicate(sequence, lastSequence) {
  return sequence === lastSequence;
}`,
  'v01-strict-prepare': `function onPrepare(node, m) {
  if (m.ballot <= node.promised) return reject();
  node.promised = m.ballot;
  fsync();
  promise(node.votes);
}`,
  'v03-even-quorums': `function isElected(ballot, promises, size) {
  const from = promises.filter((p) => p.ballot === ballot).map((p) => p.from);
  return new Set(from).size >= size / 2;
}`,
  'v05-always-catch-up': `function isMyVoteChosen(vote, leaderBallot) {
  return false;
}`,
} as const;

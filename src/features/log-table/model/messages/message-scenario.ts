// Writes the scenario that plays a history on the engine. Each ballot has its own proposer, which is not an acceptor (rule E10), so every
// message of a row really crosses the network. The times assume the default delays: 1 ms for an fsync, 10 ms for a message.
import { BARE_VALUE_KEY } from '../../../../core/syntax/token-reader.ts';
import { chosenRanks, rankOfFreeValue, type Delivery, type History } from './message-history.ts';
import { MAX_RUN_NODES, NO_RANK, splitBallot, type MessageRows, type Rank } from './message-rows.ts';

export const MESSAGE_RUN_TITLE = 'Messages from a table';
const MESSAGE_TYPES: Partial<Record<Delivery['kind'], string>> = { prepare: 'Prepare', accept: 'Accept' };
const OPTIONS = 'exact by-hand=yes checkpoint=0 timeout=10s resend=10s client-timeout=60s';

/** Returns null if the acceptors and the proposers do not fit in a cluster. */
export function messageScenario(messages: MessageRows, history: History): string | null {
  if (messages.rows.length + messages.ballots.length > MAX_RUN_NODES) return null;
  const lines: string[] = [];
  /** The lines that deliver the replies in flight. */
  let replies: string[] = [];
  let clockMillis = 0;
  const chosen = chosenRanks(messages, history.order).at(-1) ?? NO_RANK;
  /** The decisions that the run plays as a heartbeat of the last chosen ballot. Their acceptors' last votes are in that ballot (rule R2). */
  const decisions = history.order.filter(
    (d) => d.kind === 'decided' && d.voted === chosen && d.promised === chosen && d.column === messages.rows[d.node - 1]!.at(-1)!.column,
  );
  /** The engine has no round 0. */
  const roundShift = splitBallot(messages.ballots[0]!)[0] === 0 ? 1 : 0;

  function describe(): string {
    const omitted = history.order.filter((d) => d.kind === 'decided' && !decisions.includes(d));
    return [
      'Each acceptor receives the messages of its row, in order. Each ballot has its own proposer, which is not an acceptor.',
      ...(roundShift > 0 ? ['Each round is 1 higher than in the text.'] : []),
      ...(decisions.length > 0 ? ['Synod has no Decided message, so a final heartbeat announces the decision.'] : []),
      ...(omitted.length > 0 ? ['The run omits the decisions that no heartbeat of the last chosen ballot can announce.'] : []),
    ].join(' ');
  }

  function play(delivery: Delivery, earlier: readonly Delivery[], later: readonly Delivery[]): void {
    const { kind, rank, node } = delivery;
    if (kind === 'decided') return;
    if (kind === 'restart' && earlier.findLast((d) => d.node === node)?.kind !== 'crash') lines.push(`crash n${node}`);
    if (rank === NO_RANK) return run(`${kind} n${node}`, 1);
    const isSame = (other: Delivery): boolean => other.kind === kind && other.rank === rank;
    const [type, proposer] = [MESSAGE_TYPES[kind]!, proposerOf(rank)];
    if (!earlier.some(isSame)) {
      deliverReplies();
      if (kind === 'prepare') run(`timeout ${proposer} ballot ${roundOf(rank)} as proposer`, 1);
      else propose(rank);
      for (const i of messages.rows.keys())
        if (![delivery, ...later].some((d) => isSame(d) && d.node === i + 1)) lines.push(`drop ${type} ${proposer} -> n${i + 1}`);
      run('', 10);
    }
    if (later.some((d) => isSame(d) && d.node === node)) lines.push(`duplicate ${type} ${proposer} -> n${node}`);
    run(`deliver ${type} ${proposer} -> n${node}`, 1);
    handleReply(
      delivery,
      [...earlier, delivery].some((d) => d.kind === 'accept' && d.rank === rank),
    );
  }

  // Drops a reply that would stop its proposer from sending the messages in the rows. Promises for a ballot without an Accept stay held.
  function handleReply(delivery: Delivery, hasProposed: boolean): void {
    const { rank, node, outcome } = delivery;
    const link = `n${node} -> ${proposerOf(rank)}`;
    const quorum = history.quorums.get(rank);
    const mustStayInOffice = (quorum !== undefined && !hasProposed) || (rank === chosen && decisions.length > 0);
    if (outcome === 'voted') replies.push(`deliver Accepted ${link}`);
    else if (outcome === 'rejected') replies.push(`${mustStayInOffice ? 'drop' : 'deliver'} Reject ${link}`);
    else if (outcome === 'promised' && quorum?.includes(delivery) === false) replies.push(`drop Promise ${link}`);
  }

  function propose(rank: Rank): void {
    const [quorum, proposer] = [history.quorums.get(rank)!, proposerOf(rank)];
    // A proposer that adopts a value gets no command, which would go into slot 2.
    run(quorum[0]!.voted === NO_RANK ? `command ${commandOf(rank)} to ${proposer}` : '', 10);
    for (const { node } of quorum.toSorted((a, b) => a.node - b.node)) run(`deliver Promise n${node} -> ${proposer}`, 1);
    if (decisions.length > 0) lines.push('drop all Heartbeat');
  }

  function announceDecision(): void {
    const proposer = proposerOf(chosen);
    lines.push('set heartbeat=5s', `run until sent Heartbeat from ${proposer}`, 'run 10ms');
    for (const { node } of decisions) run(`deliver Heartbeat ${proposer} -> n${node}`, 1);
    lines.push(`expect ${decisions.map(({ node }) => `chosen 1 on n${node}`).join(' and ')}`);
  }

  function deliverReplies(): void {
    if (replies.length > 0) run('', 10);
    for (const line of replies) run(line, 1);
    replies = [];
  }

  function expectFinalState(last: Delivery | undefined, node: number): string {
    if (last === undefined || last.kind === 'crash') return `expect ${last === undefined ? 'up' : 'crashed'} n${node}`;
    const [promised, voted] = [Math.max(last.promised, last.rank), last.outcome === 'voted' ? last.rank : last.voted];
    const ballotOf = (rank: Rank): string => `${roundOf(rank)}.${proposerOf(rank)}`;
    const vote = voted === NO_RANK ? '' : ` and synced 1 ${ballotOf(voted)} ${commandOf(voted)} on n${node}`;
    return promised === NO_RANK ? `expect up n${node}` : `expect promised ${ballotOf(promised)} on n${node}${vote}`;
  }

  function run(line: string, millis: number): void {
    lines.push(...(line === '' ? [] : [line]), `run ${millis}ms`);
    clockMillis += millis;
  }

  function proposerOf(rank: Rank): string {
    return `n${messages.rows.length + rank + 1}`;
  }

  function roundOf(rank: Rank): number {
    return splitBallot(messages.ballots[rank]!)[0] + roundShift;
  }

  function commandOf(rank: Rank): string {
    const value = history.values[rank]!;
    const origin = rankOfFreeValue(value);
    return value.includes('=') ? value : `${BARE_VALUE_KEY}=${origin === undefined ? value : `new${origin + 1}`}`;
  }

  for (const [i, delivery] of history.order.entries()) play(delivery, history.order.slice(0, i), history.order.slice(i + 1));
  deliverReplies();
  // Basic mode has no periodic heartbeats. A decision needs one, which is not due before the last message has arrived.
  const mode = decisions.length === 0 ? 'election=basic' : `election=lazy heartbeat=${clockMillis}ms`;
  if (decisions.length > 0) announceDecision();
  const expectations = messages.rows.map((_, i) =>
    expectFinalState(
      history.order.findLast(({ node }) => node === i + 1),
      i + 1,
    ),
  );
  return [
    `title ${MESSAGE_RUN_TITLE}`,
    `about ${describe()}`,
    `cluster ${messages.rows.length} ${OPTIONS} ${mode}`,
    `add-node ${messages.ballots.length} times`,
    ...lines,
    ...expectations,
    ...(chosen === NO_RANK ? [] : [`expect chosen 1 ${commandOf(chosen)} in fact`]),
    '',
  ].join('\n');
}

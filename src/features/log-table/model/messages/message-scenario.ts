// Writes the scenario that plays a history on the engine. Each ballot has its own proposer, which is not an acceptor (rule E10), so every
// message of a row really crosses the network. The times assume the default delays: 1 ms for an fsync, 10 ms for a message.
import { MAX_TOTAL_NODES } from '../../../../core/sim/node-limits.ts';
import { BARE_VALUE_KEY } from '../../../../core/syntax/token-reader.ts';
import { chosenRanks, rankOfFreeValue, type Delivery, type History } from './message-history.ts';
import { NO_RANK, splitBallot, type MessageRows, type Rank } from './message-rows.ts';

export const MESSAGE_RUN_TITLE = 'Messages from a table';
const MESSAGE_TYPES: Partial<Record<Delivery['kind'], string>> = { prepare: 'Prepare', accept: 'Accept' };
const OPTIONS = 'exact by-hand=yes checkpoint=0 timeout=10s resend=10s client-timeout=60s';

/** Returns null if the acceptors and the proposers do not fit in a cluster. */
export const messageScenario = (messages: MessageRows, history: History): string | null =>
  messages.rows.length + messages.ballots.length > MAX_TOTAL_NODES ? null : new ScenarioWriter(messages, history).write();

/** Mutable. */
class ScenarioWriter {
  private readonly messages: MessageRows;
  private readonly history: History;
  private readonly lines: string[] = [];
  /** The lines that deliver the replies in flight. */
  private replies: string[] = [];
  private clockMillis = 0;
  /** The last ballot that is chosen, or `NO_RANK`. */
  private readonly chosen: Rank;
  /** The decisions that the run plays as a heartbeat of the last chosen ballot. Their acceptors' last votes are in that ballot (rule R2). */
  private readonly decisions: readonly Delivery[];
  /** The engine has no round 0. */
  private readonly roundShift: number;

  constructor(messages: MessageRows, history: History) {
    this.messages = messages;
    this.history = history;
    this.chosen = chosenRanks(messages, history.order).at(-1) ?? NO_RANK;
    this.decisions = history.order.filter(
      (d) =>
        d.kind === 'decided' &&
        d.voted === this.chosen &&
        d.promised === this.chosen &&
        d.column === messages.rows[d.node - 1]!.at(-1)!.column,
    );
    this.roundShift = splitBallot(messages.ballots[0]!)[0] === 0 ? 1 : 0;
  }

  write(): string {
    const { messages, history, chosen } = this;
    for (const [i, delivery] of history.order.entries()) this.play(delivery, history.order.slice(0, i), history.order.slice(i + 1));
    this.deliverReplies();
    // Basic mode has no periodic heartbeats. A decision needs one, which is not due before the last message has arrived.
    const mode = this.decisions.length === 0 ? 'election=basic' : `election=lazy heartbeat=${this.clockMillis}ms`;
    if (this.decisions.length > 0) this.announceDecision();
    const expectations = messages.rows.map((_, i) =>
      this.expectFinalState(
        history.order.findLast(({ node }) => node === i + 1),
        i + 1,
      ),
    );
    return [
      `title ${MESSAGE_RUN_TITLE}`,
      `about ${this.describe()}`,
      `cluster ${messages.rows.length} ${OPTIONS} ${mode}`,
      `add-node ${messages.ballots.length} times`,
      ...this.lines,
      ...expectations,
      ...(chosen === NO_RANK ? [] : [`expect chosen 1 ${this.commandOf(chosen)} in fact`]),
      '',
    ].join('\n');
  }

  private describe(): string {
    const omitted = this.history.order.filter((d) => d.kind === 'decided' && !this.decisions.includes(d));
    return [
      'Each acceptor receives the messages of its row, in order. Each ballot has its own proposer, which is not an acceptor.',
      ...(this.roundShift > 0 ? ['Each round is 1 higher than in the text.'] : []),
      ...(this.decisions.length > 0 ? ['Synod has no Decided message, so a final heartbeat announces the decision.'] : []),
      ...(omitted.length > 0 ? ['The run omits the decisions that no heartbeat of the last chosen ballot can announce.'] : []),
    ].join(' ');
  }

  private play(delivery: Delivery, earlier: readonly Delivery[], later: readonly Delivery[]): void {
    const { kind, rank, node } = delivery;
    if (kind === 'decided') return;
    if (kind === 'restart' && earlier.findLast((d) => d.node === node)?.kind !== 'crash') this.lines.push(`crash n${node}`);
    if (rank === NO_RANK) return this.run(`${kind} n${node}`, 1);
    const isSame = (other: Delivery): boolean => other.kind === kind && other.rank === rank;
    const [type, proposer] = [MESSAGE_TYPES[kind]!, this.proposerOf(rank)];
    if (!earlier.some(isSame)) {
      this.deliverReplies();
      if (kind === 'prepare') this.run(`timeout ${proposer} ballot ${this.roundOf(rank)} as proposer`, 1);
      else this.propose(rank);
      for (const i of this.messages.rows.keys())
        if (![delivery, ...later].some((d) => isSame(d) && d.node === i + 1)) this.lines.push(`drop ${type} ${proposer} -> n${i + 1}`);
      this.run('', 10);
    }
    if (later.some((d) => isSame(d) && d.node === node)) this.lines.push(`duplicate ${type} ${proposer} -> n${node}`);
    this.run(`deliver ${type} ${proposer} -> n${node}`, 1);
    this.handleReply(
      delivery,
      [...earlier, delivery].some((d) => d.kind === 'accept' && d.rank === rank),
    );
  }

  // Drops a reply that would stop its proposer from sending the messages in the rows. Promises for a ballot without an Accept stay held.
  private handleReply(delivery: Delivery, hasProposed: boolean): void {
    const { rank, node, outcome } = delivery;
    const link = `n${node} -> ${this.proposerOf(rank)}`;
    const quorum = this.history.quorums.get(rank);
    const mustStayInOffice = (quorum !== undefined && !hasProposed) || (rank === this.chosen && this.decisions.length > 0);
    if (outcome === 'voted') this.replies.push(`deliver Accepted ${link}`);
    else if (outcome === 'rejected') this.replies.push(`${mustStayInOffice ? 'drop' : 'deliver'} Reject ${link}`);
    else if (outcome === 'promised' && quorum?.includes(delivery) === false) this.replies.push(`drop Promise ${link}`);
  }

  private propose(rank: Rank): void {
    const [quorum, proposer] = [this.history.quorums.get(rank)!, this.proposerOf(rank)];
    // A proposer that adopts a value gets no command, which would go into slot 2.
    this.run(quorum[0]!.voted === NO_RANK ? `command ${this.commandOf(rank)} to ${proposer}` : '', 10);
    for (const { node } of quorum.toSorted((a, b) => a.node - b.node)) this.run(`deliver Promise n${node} -> ${proposer}`, 1);
    if (this.decisions.length > 0) this.lines.push('drop all Heartbeat');
  }

  private announceDecision(): void {
    const proposer = this.proposerOf(this.chosen);
    this.lines.push('set heartbeat=5s', `run until sent Heartbeat from ${proposer}`, 'run 10ms');
    for (const { node } of this.decisions) this.run(`deliver Heartbeat ${proposer} -> n${node}`, 1);
    this.lines.push(`expect ${this.decisions.map(({ node }) => `chosen 1 on n${node}`).join(' and ')}`);
  }

  private deliverReplies(): void {
    if (this.replies.length > 0) this.run('', 10);
    for (const line of this.replies) this.run(line, 1);
    this.replies = [];
  }

  private expectFinalState(last: Delivery | undefined, node: number): string {
    if (last === undefined || last.kind === 'crash') return `expect ${last === undefined ? 'up' : 'crashed'} n${node}`;
    const [promised, voted] = [Math.max(last.promised, last.rank), last.outcome === 'voted' ? last.rank : last.voted];
    const ballotOf = (rank: Rank): string => `${this.roundOf(rank)}.${this.proposerOf(rank)}`;
    const vote = voted === NO_RANK ? '' : ` and synced 1 ${ballotOf(voted)} ${this.commandOf(voted)} on n${node}`;
    return promised === NO_RANK ? `expect up n${node}` : `expect promised ${ballotOf(promised)} on n${node}${vote}`;
  }

  private run(line: string, millis: number): void {
    this.lines.push(...(line === '' ? [] : [line]), `run ${millis}ms`);
    this.clockMillis += millis;
  }

  private proposerOf(rank: Rank): string {
    return `n${this.messages.rows.length + rank + 1}`;
  }

  private roundOf(rank: Rank): number {
    return splitBallot(this.messages.ballots[rank]!)[0] + this.roundShift;
  }

  private commandOf(rank: Rank): string {
    const value = this.history.values[rank]!;
    const origin = rankOfFreeValue(value);
    return value.includes('=') ? value : `${BARE_VALUE_KEY}=${origin === undefined ? value : `new${origin + 1}`}`;
  }
}

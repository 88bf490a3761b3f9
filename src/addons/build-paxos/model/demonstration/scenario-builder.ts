// Writes the elections and commands of a demonstration as scenario lines, for Multi-Paxos or for one value. The lines wait for fixed
// times and select quorums with partitions, so the same scenario still runs after the student has repaired the code.
import { spellAddress, spellNode, type NodeId, type Slot } from '../../../../base/index.ts';
import { compareBallots, NO_BALLOT, spellBallot, type Ballot } from '../../../../consensus/index.ts';
import { nodesOfCluster } from '../../../../core/rule-code/judge-quorum.ts';

/** A directive, or a wait in milliseconds. */
export type PlanLine = string | number;

export interface ScenarioPlan {
  readonly oneValue: boolean;
  /** The `cluster` and `holds` lines. */
  readonly setup: readonly string[];
  readonly lines: readonly PlanLine[];
}

/** Directives to run while the requests of a phase, or its replies, are in flight. */
export interface PhaseFaults {
  readonly requests?: readonly string[];
  readonly replies?: readonly string[];
}

export interface InitialVote {
  readonly ballot: Ballot;
  readonly voters: readonly NodeId[];
  /** A majority that has promised the ballot. It includes the owner and the voters. */
  readonly electors: readonly NodeId[];
  readonly value: string;
  readonly slot?: Slot;
}

export const WRITE: readonly string[] = ['x=1'];
export const READ: readonly string[] = ['x?'];

export const DELAY_MILLIS = 10;
/** No timer fires during a demonstration. */
const LONG_TIMERS = 'heartbeat=5s resend=10s client-timeout=60s';
const WANTED_VALUES: readonly string[] = ['tea', 'coffee', 'milk', 'juice', 'water', 'soda', 'cocoa'];

const printNodes = (nodes: readonly NodeId[]): string => nodes.map(spellAddress).join(' ');

export class ScenarioBuilder {
  readonly nodes: readonly NodeId[];
  readonly oneValue: boolean;
  private readonly lines: PlanLine[] = [];
  private readonly initialVotes: InitialVote[] = [];
  /** The directive that describes the current links. */
  private links = 'heal';
  /** For each paused proposer, the nodes whose promises it has yet to handle. */
  private readonly electors = new Map<NodeId, readonly NodeId[]>();
  /** The number of wanted values used so far. */
  private proposals = 0;

  constructor(size: number, oneValue: boolean) {
    this.nodes = nodesOfCluster(size);
    this.oneValue = oneValue;
  }

  build(): ScenarioPlan {
    const cluster = `cluster ${this.nodes.length} exact timeout=10s ${this.oneValue ? 'one-value=yes' : LONG_TIMERS}`;
    const holds = this.initialVotes.length === 0 ? [] : this.nodes.map((node) => this.printHolds(node));
    return { setup: [cluster, ...holds], lines: this.lines, oneValue: this.oneValue };
  }

  add(...lines: readonly PlanLine[]): this {
    for (const line of lines) {
      const last = this.lines.at(-1);
      if (typeof line === 'number' && typeof last === 'number') this.lines[this.lines.length - 1] = last + line;
      else this.lines.push(line);
    }
    return this;
  }

  nodesExcept(excluded: readonly NodeId[]): readonly NodeId[] {
    return this.nodes.filter((node) => !excluded.includes(node));
  }

  /** Separates the group from the other nodes. */
  connect(group: readonly NodeId[]): this {
    const others = this.nodesExcept(group);
    const sides = [this.nodesExcept(others), others].map(printNodes).sort();
    const links = others.length === 0 ? 'heal' : `partition ${sides.join(' | ')}`;
    if (links !== this.links) this.add(links);
    this.links = links;
    return this;
  }

  /** Call first, with ascending ballots. Paxos for one value has no `holds` lines, so it runs the ballot with a new value. */
  startWith(vote: InitialVote): this {
    const { ballot, voters, electors } = vote;
    if (!this.oneValue) {
      this.initialVotes.push(vote);
      return this;
    }
    this.add(`${this.nextCampaign(ballot)} to ${printNodes(electors)}`, 2.5 * DELAY_MILLIS);
    return voters.length === 0 ? this : this.add(`send Accept ${spellNode(ballot.node)} to ${printNodes(voters)}`, 2.5 * DELAY_MILLIS);
  }

  /** Starts Phase 1, and ends while the promises are in flight. */
  prepare(ballot: Ballot, group: readonly NodeId[], faults: PhaseFaults = {}): this {
    return this.connect(group).add(this.nextCampaign(ballot)).exchange(faults);
  }

  /** Runs only Phase 1. A proposer of one value would start Phase 2 at once, so it pauses until `submit`. */
  elect(ballot: Ballot, group: readonly NodeId[], faults: PhaseFaults = {}): this {
    this.prepare(ballot, group, faults);
    this.electors.set(ballot.node, group);
    if (this.oneValue) this.add(`pause ${spellNode(ballot.node)}`);
    return this.add(1.2 * DELAY_MILLIS);
  }

  /** Runs Phase 2 after `elect`. A proposer of one value ignores the commands. */
  submit(leader: NodeId, group: readonly NodeId[], commands: readonly string[], faults: PhaseFaults = {}): this {
    // A partition would also cut off the promises that wait for a paused proposer.
    if (this.oneValue)
      this.connect([...this.electors.get(leader)!, ...group])
        .add(`resume ${spellNode(leader)}`, 1)
        .connect(group);
    else this.connect(group).add(...commands.map((command) => `command ${command} to ${spellNode(leader)}`), DELAY_MILLIS);
    return this.exchange(faults).add(2.5 * DELAY_MILLIS);
  }

  /** Runs both phases in one group. The faults apply to Phase 2. */
  lead(ballot: Ballot, group: readonly NodeId[], commands: readonly string[], faults: PhaseFaults = {}): this {
    if (!this.oneValue) return this.elect(ballot, group).submit(ballot.node, group, commands, faults);
    this.prepare(ballot, group).add(0.7 * DELAY_MILLIS);
    return this.exchange(faults).add(2.5 * DELAY_MILLIS);
  }

  /** The crash loses every unsynced record. */
  restart(node: NodeId): this {
    return this.add(`crash ${spellNode(node)} keeping 0`, `restart ${spellNode(node)}`);
  }

  private exchange({ requests = [], replies = [] }: PhaseFaults): this {
    return this.add(DELAY_MILLIS / 2, ...requests, DELAY_MILLIS, ...replies);
  }

  private nextCampaign({ round, node }: Ballot): string {
    return this.oneValue
      ? `propose ${spellNode(node)} ${WANTED_VALUES[this.proposals++]} ballot ${round}`
      : `timeout ${spellNode(node)} ballot ${round}`;
  }

  private printHolds(node: NodeId): string {
    const promises = this.initialVotes.filter(({ electors }) => electors.includes(node)).map(({ ballot }) => ballot);
    const votes = this.initialVotes
      .filter(({ voters }) => voters.includes(node))
      .map(({ slot = 1, ballot, value }) => `voted ${slot} ${spellBallot(ballot)} ${value}`);
    return [`holds ${spellNode(node)} promised ${spellBallot(promises.sort(compareBallots).at(-1) ?? NO_BALLOT)}`, ...votes].join(', ');
  }
}

export const printScenarioPlan = ({ setup, lines }: ScenarioPlan): string =>
  [...setup, ...lines.map((line) => (typeof line === 'number' ? `run ${line}ms` : line)), ''].join('\n');

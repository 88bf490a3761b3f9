// Generates a seeded run for exercises. Links fail and recover while the leader proposes, so votes are scattered when another node takes
// over. The run is recorded as a scenario so that the user can inspect it afterward.
import {
  randomBelow,
  randomBetween,
  randomChance,
  makeRandomStream,
  pickRandom,
  ms,
  majorityOf,
  type RandomStream,
  type Micros,
  type NodeId,
} from '../../../../base/index.ts';
import { printClusterDirective } from '../../../../core/scenario/print-directive.ts';
import { ScenarioRunner, type EventRecordListener } from '../../../../core/scenario/runner.ts';
import { printMicros } from '../../../../core/syntax/token-reader.ts';
import { DEFAULT_CONFIG, type SimulationInput, type WorldConfig } from '../../../../core/sim/index.ts';
import { asPaxosWorld } from '../../../../protocols/paxos/simulation/paxos-world.ts';
import { printInputDirective } from '../../../../core/scenario/input-lines.ts';

type EpisodeKind = 'takeover' | 'competingValues' | 'gap';
const EPISODES: readonly EpisodeKind[] = [
  'competingValues',
  'takeover',
  'gap',
  'competingValues',
  'takeover',
  'competingValues',
  'gap',
  'takeover',
  'competingValues',
];
const MAX_POLLS = 20;
const POLL_INTERVAL_MICROS = ms(6);

function configOf(seed: number, nodes: number): WorldConfig {
  return {
    ...DEFAULT_CONFIG,
    seed,
    nodes,
    // Disable optional protocol features. Without pre-vote, elections start immediately, which produces competing ballots.
    preVote: false,
    checkQuorum: false,
    checkpointEvery: 0,
    window: 4,
    electionTimeoutMicros: ms(90),
    heartbeatMicros: ms(30),
    resendMicros: ms(120),
    delayMicros: ms(10),
    jitterMicros: ms(8),
    lossPpm: 60_000,
    duplicatePpm: 60_000,
    syncMicros: ms(6),
    // Two clients leave room in the window for the commands that the episodes send.
    clients: 2,
    thinkMicros: ms(10),
    clientTimeoutMicros: ms(70),
    readPercent: 0,
    keys: 3,
  };
}

/** Executes a random practice run, passing every event to `listen`, and returns the run as scenario text. */
export function generatePracticeRun(title: string, seed: number, nodes: number, listen: EventRecordListener): string {
  const generator = new RunGenerator(title, configOf(seed, nodes), listen);
  generator.runFor(ms(220)); // Long enough for the first election.
  for (const kind of EPISODES) generator[kind]();
  return `${generator.lines.join('\n')}\n`;
}

class RunGenerator {
  readonly lines: string[];
  private readonly runner: ScenarioRunner;
  private readonly stream: RandomStream;

  constructor(title: string, config: WorldConfig, listen: EventRecordListener) {
    this.runner = new ScenarioRunner({ config }, listen);
    this.stream = makeRandomStream(config.seed, 'practice');
    this.lines = [`title ${title}`, printClusterDirective(config)];
  }

  runFor(micros: Micros): void {
    this.runner.runFor(micros);
    this.lines.push(`run ${printMicros(micros)}`);
  }

  /** Disrupts the leader's links, elects another leader, and sometimes heals the cluster. */
  takeover(): void {
    const s = this.stream;
    const leader = this.leader();
    if (leader !== 0) this.scatterVotes(leader);
    if (leader !== 0 && this.up().length > this.quorum() && randomChance(s, 400_000)) this.do({ kind: 'crash', node: leader });
    const others = this.up().filter((n) => n !== leader);
    const candidate = pickRandom(s, others);
    // Sometimes cut the new leader's link to the old one, so that the old leader gets rejections from the others.
    if (leader !== 0 && randomChance(s, 500_000) && !this.runner.world.isCut(candidate, leader))
      this.do({ kind: 'cut', from: candidate, to: leader });
    this.do({ kind: 'campaign', node: candidate });
    for (let n = 0; n < MAX_POLLS && (this.leader() === leader || this.leader() === 0); n++) this.runFor(POLL_INTERVAL_MICROS);
    if (randomChance(s, 500_000)) this.healAll();
  }

  /**
   * Two successive leaders propose different commands for one slot, each to a minority. A third leader is then elected by a quorum that
   * has votes for both commands.
   */
  competingValues(): void {
    const s = this.stream;
    const first = this.settledLeader();
    if (first === 0) return;
    const others = this.up().filter((n) => n !== first);
    const minority = others.length > 2 && randomChance(s, 700_000) ? [first, pickRandom(s, others)] : [first];
    const majority = others.filter((n) => !minority.includes(n));
    this.partitionOff(minority);
    this.propose(first);
    const second = pickRandom(s, majority);
    if (!this.elect(second)) return;
    this.partitionOff([second]);
    this.propose(second);
    const quorum = [...minority, second, ...majority.filter((n) => n !== second)].slice(0, this.quorum());
    this.partitionOff(quorum);
    const thirdCandidates = quorum.filter((n) => n !== second);
    this.elect(pickRandom(s, thirdCandidates));
    this.runFor(ms(randomBetween(s, 20, 50)));
    this.healAll();
  }

  /** One command reaches no follower and the next reaches one follower, so the next leader finds a gap below a vote. */
  gap(): void {
    const leader = this.settledLeader();
    if (leader === 0) return;
    const others = this.up().filter((n) => n !== leader);
    const voter = pickRandom(this.stream, others);
    this.partitionOff([leader]);
    this.propose(leader);
    this.do({ kind: 'mend', from: leader, to: voter });
    this.propose(leader);
    const quorum = [voter, ...others.filter((n) => n !== voter)].slice(0, this.quorum());
    this.partitionOff(quorum);
    this.elect(pickRandom(this.stream, quorum));
    this.healAll();
  }

  /** Heals the cluster, gives former leaders time to step down, and returns the leader, or 0 if there is none. */
  private settledLeader(): NodeId {
    this.healAll();
    return this.leader();
  }

  private partitionOff(group: readonly NodeId[]): void {
    const nodes = this.runner.world.nodes.map((n) => n.id);
    this.do({ kind: 'heal' });
    this.do({ kind: 'partition', groups: [nodes.filter((n) => group.includes(n)), nodes.filter((n) => !group.includes(n))] });
  }

  /** Sends a new command to the node, and waits until the node's followers have voted. */
  private propose(to: NodeId): void {
    const key = pickRandom(this.stream, ['x', 'y', 'z']);
    this.do({ kind: 'command', operation: { op: 'put', key, value: String(randomBetween(this.stream, 1, 99)) }, to });
    this.runFor(ms(30));
  }

  /** Returns whether the candidate is elected. Tries twice, because a former leader cannot campaign until it has stepped down. */
  private elect(candidate: NodeId): boolean {
    for (let attempt = 0; attempt < 2; attempt++) {
      const round = 1 + Math.max(...asPaxosWorld(this.runner.world).nodes.map((n) => n.node.roundSeen));
      this.do({ kind: 'campaign', node: candidate, round });
      for (let n = 0; n < MAX_POLLS / 2; n++) {
        this.runFor(POLL_INTERVAL_MICROS);
        if (this.leader() === candidate) return true;
      }
    }
    return false;
  }

  /** Changes which of the leader's network links work, so that each slot's Accept messages reach different nodes, or none. */
  private scatterVotes(leader: NodeId): void {
    const s = this.stream;
    const others = this.runner.world.nodes.map((n) => n.id).filter((n) => n !== leader);
    for (let n = 1 + randomBelow(s, 3); n > 0; n--) {
      for (const to of others) if (!this.runner.world.isCut(leader, to)) this.do({ kind: 'cut', from: leader, to });
      this.runFor(ms(randomBetween(s, 2, 14)));
      this.do({ kind: 'mend', from: leader, to: pickRandom(s, others) });
      this.runFor(ms(randomBetween(s, 4, 14)));
    }
  }

  private healAll(): void {
    this.do({ kind: 'heal' });
    for (const { id, status } of this.runner.world.nodes) if (status === 'crashed') this.do({ kind: 'restart', node: id });
    this.runFor(ms(randomBetween(this.stream, 40, 160)));
  }

  private do(input: SimulationInput): void {
    this.runner.input(input);
    this.lines.push(printInputDirective(input)!);
  }

  private readonly up = (): readonly NodeId[] => this.runner.world.nodes.filter((n) => n.status === 'up').map((n) => n.id);
  private readonly quorum = (): number => majorityOf(this.runner.world.nodes.length);

  /** Returns the leader with the highest ballot, or 0 if there is none. */
  private leader(): NodeId {
    const leaders = asPaxosWorld(this.runner.world).nodes.filter((n) => n.status === 'up' && n.node.role === 'leader');
    return leaders.sort((a, b) => b.node.ballot.round - a.node.ballot.round)[0]?.id ?? 0;
  }
}

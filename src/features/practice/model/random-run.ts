// Generates a seeded run for exercises. Links fail and recover while the leader proposes, so votes are scattered when another node takes
// over. The run is recorded as a scenario so that the user can inspect it afterward.
import { below, between, chance, makeStream, pick, type Stream } from '../../../base/prng.ts';
import { ms, type Micros, type NodeId } from '../../../base/units.ts';
import { printCluster, printInput } from '../../../core/scenario/print-directive.ts';
import { Runner, type Listener } from '../../../core/scenario/runner.ts';
import { printMicros } from '../../../core/scenario/words.ts';
import { DEFAULT_CONFIG, type Config } from '../../../core/sim/config.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import { paxosWorld } from '../../../core/sim/world.ts';

const EPISODES = 8;
/** Maximum number of polls while waiting for a new leader. */
const MOST_LOOKS = 20;
const LOOK_MICROS = ms(6);

function configOf(seed: number, nodes: number): Config {
  return {
    ...DEFAULT_CONFIG,
    seed,
    nodes,
    // Disable optional features. Without pre-vote, elections start immediately, so ballots conflict.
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
    clients: 4,
    thinkMicros: ms(10),
    clientTimeoutMicros: ms(70),
    readPercent: 0,
    keys: 3,
  };
}

/** Executes the run, passing every event to `listen`, and returns it as scenario text. */
export function makeRun(title: string, seed: number, nodes: number, listen: Listener): string {
  const story = new Story(title, configOf(seed, nodes), listen);
  story.pass(ms(220)); // Long enough for the first election.
  for (let n = 0; n < EPISODES; n++) story.episode();
  return `${story.lines.join('\n')}\n`;
}

/** Generates one run. Single use. */
class Story {
  readonly lines: string[];
  private readonly runner: Runner;
  private readonly stream: Stream;

  constructor(title: string, config: Config, listen: Listener) {
    this.runner = new Runner({ config }, listen);
    this.stream = makeStream(config.seed, 'practice');
    this.lines = [`title ${title}`, printCluster(config)];
  }

  pass(micros: Micros): void {
    this.runner.runFor(micros);
    this.lines.push(`run ${printMicros(micros)}`);
  }

  /** Disrupts the leader's links, elects another leader, and sometimes heals the cluster. */
  episode(): void {
    const s = this.stream;
    const leader = this.leader();
    if (leader !== 0) this.scatter(leader);
    if (leader !== 0 && this.up().length > this.quorum() && chance(s, 400_000)) this.do({ kind: 'crash', node: leader });
    const others = this.up().filter((n) => n !== leader);
    const candidate = pick(s, others);
    // Sometimes cut the new leader's link to the old one, so that the old leader gets rejections from the others.
    if (leader !== 0 && chance(s, 500_000) && !this.runner.world.isCut(candidate, leader))
      this.do({ kind: 'cut', from: candidate, to: leader });
    this.do({ kind: 'campaign', node: candidate });
    for (let n = 0; n < MOST_LOOKS && (this.leader() === leader || this.leader() === 0); n++) this.pass(LOOK_MICROS);
    if (chance(s, 500_000)) this.mend();
  }

  /** Varies the leader's links so that each slot's Accepts reach different nodes, or none. */
  private scatter(leader: NodeId): void {
    const s = this.stream;
    const others = this.runner.world.nodes.map((n) => n.id).filter((n) => n !== leader);
    for (let n = 1 + below(s, 3); n > 0; n--) {
      for (const to of others) if (!this.runner.world.isCut(leader, to)) this.do({ kind: 'cut', from: leader, to });
      this.pass(ms(between(s, 2, 14)));
      this.do({ kind: 'mend', from: leader, to: pick(s, others) });
      this.pass(ms(between(s, 4, 14)));
    }
  }

  private mend(): void {
    this.do({ kind: 'heal' });
    for (const { id, status } of this.runner.world.nodes) if (status === 'crashed') this.do({ kind: 'restart', node: id });
    this.pass(ms(between(this.stream, 40, 160)));
  }

  private do(input: Input): void {
    this.runner.input(input);
    this.lines.push(printInput(input)!);
  }

  private readonly up = (): readonly NodeId[] => this.runner.world.nodes.filter((n) => n.status === 'up').map((n) => n.id);
  private readonly quorum = (): number => (this.runner.world.nodes.length >> 1) + 1;

  /** Returns the leader with the highest ballot, or 0 if there is none. */
  private leader(): NodeId {
    const leaders = paxosWorld(this.runner.world).nodes.filter((n) => n.status === 'up' && n.node.role === 'leader');
    return leaders.sort((a, b) => b.node.ballot.round - a.node.ballot.round)[0]?.id ?? 0;
  }
}

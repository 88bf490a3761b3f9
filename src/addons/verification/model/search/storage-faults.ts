// Short runs of a busy cluster that takes frequent checkpoints. Each fault follows a stage of a checkpoint, and afterwards a copy of the
// cluster must keep taking checkpoints, and must survive the loss of a disk.
import {
  assert,
  makeRandomStream,
  pickRandom,
  randomBetween,
  randomChance,
  type NodeId,
  type RandomStream,
} from '../../../../base/index.ts';
import {
  newestRecords,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyWorld,
  type SimulationInput,
  type WorldConfig,
} from '../../../../core/sim/index.ts';
import { CheckedRun } from './checked-run.ts';
import { newestAppliedConfiguration } from './configurations.ts';
import { MAX_SEARCH_NODES } from './fault-injector.ts';
import { randomQuietConfig, resetForeignSettings } from './guided/quiet-config.ts';
import { requireCheckpoints } from './liveness/checkpoint-progress.ts';
import { listRepairInputs, STABLE_SETTINGS, TIMEOUT_MICROS } from './liveness/environment.ts';
import { requireProgressBeforeRepair, runFor, workingLeader } from './liveness/progress.ts';
import { baseConfigOf, runToOutcome, type FuzzOptions, type FuzzSeedOutcome } from './run-seed.ts';

const ROUNDS_PER_RUN = 8;
const T = TIMEOUT_MICROS;

/** The values of the settings that change during a run. */
const CHECKPOINT_SETTINGS = {
  checkpointEvery: [0, 2, 5, 9],
  checkpointPolicy: ['own', 'coordinated'],
  checkpointMode: ['blocking', 'background', 'idle'],
  checkpointWaitMicros: [T / 4, T, 4 * T],
} as const;

/** A checkpoint is `synced` one event before it is `saved`, which is when its node may truncate the log. */
const STAGES = ['begun', 'written', 'synced', 'saved', 'truncate', 'install'] as const;
type CheckpointStage = (typeof STAGES)[number];

const FAULTS = ['crash', 'failPower', 'failSyncs', 'blockDisk', 'changeSettings', 'operate'] as const;

/** Runs the seed's run with storage faults to its end or to its first failure. */
export function runStorageFaults(seed: number, options: FuzzOptions): FuzzSeedOutcome {
  const stream = makeRandomStream(seed, 'storage faults');
  const run = CheckedRun.start(randomStorageConfig(seed, options, stream), options.only);
  return runToOutcome(run, () => new StorageFaultRun(run, stream).runRounds());
}

function randomStorageConfig(seed: number, options: FuzzOptions, s: RandomStream): WorldConfig {
  const quiet = randomQuietConfig(baseConfigOf(seed, options));
  return resetForeignSettings({
    ...quiet,
    ...STABLE_SETTINGS,
    clients: pickRandom(s, [2, 2, 4]),
    witnesses: randomChance(s, 400_000) ? randomBetween(s, 1, quiet.nodes >> 1) : 0,
    battery: randomChance(s, 300_000),
    serialiseMicrosPerKib: pickRandom(s, [1_000, 1_000, 50_000]),
    checkpointEvery: randomBetween(s, 2, 9),
    checkpointMode: pickRandom(s, CHECKPOINT_SETTINGS.checkpointMode),
    checkpointWaitMicros: pickRandom(s, CHECKPOINT_SETTINGS.checkpointWaitMicros),
  });
}

/** One run of several rounds. Each round waits for a stage of a checkpoint, injects a fault, and repairs it. */
class StorageFaultRun {
  private readonly run: CheckedRun;
  private readonly world: AnyWorld;
  private readonly stream: RandomStream;
  /** A run has only some kinds of faults, because a crash would clear the state that another fault has left behind. */
  private readonly faults: readonly (typeof FAULTS)[number][];
  /** The node that stays down for several rounds, so that the others checkpoint without it. */
  private absentNode: NodeId | null = null;

  constructor(run: CheckedRun, stream: RandomStream) {
    this.run = run;
    this.world = run.world;
    this.stream = stream;
    this.faults = [pickRandom(stream, FAULTS), ...FAULTS.filter(() => randomChance(stream, 300_000))];
  }

  runRounds(): void {
    const { run, stream } = this;
    run.apply({ kind: 'campaign', node: 1 });
    for (let round = 1; round <= ROUNDS_PER_RUN && run.violation === null; round++) {
      if (randomChance(stream, 350_000)) this.toggleAbsentNode();
      const actor = this.runUntilStage(pickRandom(stream, STAGES));
      if (this.world.config.battery && run.mustMakeProgress) this.failBatteryOnCopy(actor);
      this[pickRandom(stream, this.faults)](randomChance(stream, 700_000) ? actor : this.randomNode());
      this.repair();
      if (round === ROUNDS_PER_RUN || randomChance(stream, 250_000)) requireCheckpoints(run);
      if (randomChance(stream, 250_000)) this.loseDiskOnCopy();
    }
    run.checkHistory();
  }

  private randomNode(): NodeId {
    return pickRandom(this.stream, this.world.nodes).id;
  }

  private runForRandomTime(): void {
    runFor(this.run, randomBetween(this.stream, 0, pickRandom(this.stream, [T / 10, T, 3 * T])));
  }

  private repair(): void {
    const nodes = this.world.nodes.map((n) => n.id).filter((id) => id !== this.absentNode);
    this.run.applyAll(listRepairInputs(this.world, nodes));
  }

  private toggleAbsentNode(): void {
    this.absentNode = this.absentNode === null ? this.randomNode() : null;
    if (this.absentNode === null) this.repair();
    else this.run.apply({ kind: 'crash', node: this.absentNode });
  }

  /** Returns the node that has reached the stage, or a random node if none does within 4T. */
  private runUntilStage(stage: CheckpointStage): NodeId {
    const { run, world } = this;
    const deadline = world.now + 4 * T;
    for (let record = run.step(); record !== null && world.now < deadline; record = run.step())
      if (reachesStage(record, world, stage) && randomChance(this.stream, 600_000)) return record.actor;
    return this.randomNode();
  }

  private crash(node: NodeId): void {
    this.run.apply({ kind: 'crash', node });
    this.runForRandomTime();
  }

  private failPower(): void {
    this.run.apply({ kind: 'power-failure' });
    if (this.absentNode !== null) this.run.apply({ kind: 'crash', node: this.absentNode });
  }

  /** The next fsync fails on this node and on some others. A power failure then shows what the disks have really stored. */
  private failSyncs(node: NodeId): void {
    for (const { id } of this.world.nodes)
      if (id === node || randomChance(this.stream, 400_000)) this.run.apply({ kind: 'fail-sync', node: id });
    this.runForRandomTime();
    if (randomChance(this.stream, 500_000)) this.failPower();
  }

  private blockDisk(node: NodeId): void {
    const faults: readonly SimulationInput[] = [
      { kind: 'fill-disk', node },
      { kind: 'stall', node, micros: randomBetween(this.stream, T / 10, 2 * T) },
    ];
    this.run.apply(pickRandom(this.stream, faults));
    this.runForRandomTime();
  }

  /** Changes some of the checkpoint settings, and later restores about half of them. Checkpoints are never left turned off. */
  private changeSettings(): void {
    const { run, world, stream } = this;
    const before = world.config;
    const fields = (Object.keys(CHECKPOINT_SETTINGS) as (keyof typeof CHECKPOINT_SETTINGS)[]).filter(() => randomChance(stream, 500_000));
    for (const field of fields) {
      const values = [...CHECKPOINT_SETTINGS[field]].filter((value) => value !== before[field]);
      run.apply({ kind: 'set', field, value: pickRandom(stream, values) });
    }
    this.runForRandomTime();
    for (const field of fields)
      if (world.config[field] === 0 || randomChance(stream, 500_000)) run.apply({ kind: 'set', field, value: before[field] });
  }

  /** An operator requests a checkpoint, an election, a transfer or a membership change. */
  private operate(node: NodeId): void {
    const { run, world, stream } = this;
    const kind = pickRandom(stream, ['checkpoint', 'campaign', 'transfer', 'reconfigure', 'reconfigure'] as const);
    if (kind === 'transfer') run.apply({ kind, to: node });
    else if (kind !== 'reconfigure') run.apply({ kind, node });
    else {
      const members = newestAppliedConfiguration(world).members.filter(() => randomChance(stream, 750_000));
      if (world.nodes.length < MAX_SEARCH_NODES && randomChance(stream, 700_000)) {
        run.apply({ kind: 'add-node' });
        members.push(world.nodes.length);
      }
      run.apply({ kind, members, policy: pickRandom(stream, ['stop-the-world', 'alpha-window'] as const) });
    }
  }

  private loseDiskOnCopy(): void {
    const node = pickRandom(this.stream, [this.randomNode(), workingLeader(this.world)?.id ?? 1]);
    requireProgressBeforeRepair(this.run, (copy) => {
      copy.apply({ kind: 'crash', node });
      copy.apply({ kind: 'lose-disk', node });
    });
  }

  /** A failed battery may violate an invariant or stall the cluster, so only a failed assertion counts. It becomes the end of the run. */
  private failBatteryOnCopy(node: NodeId): void {
    const failBattery = (run: CheckedRun): void => {
      for (const kind of ['battery-failure', 'crash', 'restart'] as const) run.apply({ kind, node });
      assertLogRecovered(run.world, node);
      runFor(run, T);
      const { status, disk } = run.world.node(node);
      assert(status !== 'damaged' || disk.full, 'a restarted node can continue from its log', { id: node });
    };
    const copy = this.run.clone();
    if (runToOutcome(copy, () => failBattery(copy)).kind === 'failed') failBattery(this.run);
  }
}

function reachesStage({ happening, notes, sent }: AnyEventRecord, world: AnyWorld, stage: CheckpointStage): boolean {
  if (stage === 'synced') return happening.kind === 'sync' && sent.some(({ message }) => world.rules.isOwnCheckpoint(message));
  return notes.some((note) => (note.kind === 'checkpoint' ? note.stage : note.kind) === stage);
}

// A crash loses only the end of a log. A gap before that would make recovery fail, or move the later entries to lower slots.
function assertLogRecovered(world: AnyWorld, id: NodeId): void {
  const { status, disk, node } = world.node(id);
  assert(status !== 'damaged', 'a crash leaves a log from which its node can restart', { id, damage: node.damage });
  const [last] = newestRecords(disk);
  const slot = (last && nodeStateReaderOf(world).voteIn(last)?.slot) ?? 0;
  assert(status !== 'up' || slot <= node.log.last(), 'a restarted node has the last entry of its disk in the same slot', { id, slot });
}

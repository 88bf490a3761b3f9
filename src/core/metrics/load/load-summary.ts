// The recent load of a run, in fixed bins of virtual time. The summary is part of every `Moment`, so its figures depend only on the run,
// and a seek restores them from a keyframe. It is bounded, and has no part in the digests.
import { USER_CLIENT_ID, type EventNumber, type Micros } from '../../../base/index.ts';
import { fixedAlphaOf, windowOf } from '../../sim/config/node-settings.ts';
import type { AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';
import { findWorkingLeader } from '../../sim/working-leader.ts';
import { isHeavyLoad } from './heavy-load.ts';
import { LOAD_BIN_MICROS, type LoadBin } from './load-bin.ts';
import { listLoadFaults } from './load-faults.ts';
import type { LoadChange, LoadSetup } from './load-report.ts';
import { INITIAL_LOAD_JUDGMENT, LOAD_JUDGE, restartJudgment, type LoadJudgment } from './load-judgment.ts';
import { OpenBin, SAMPLES_PER_BIN } from './open-bin.ts';
import { isSettingInput } from '../../sim/input-kinds.ts';

const MAX_BINS = 64;
const MAX_CHANGES = 16;

function describeSetup(world: AnyWorld, isHeavy: boolean): LoadSetup {
  const { clients, batchSize, syncPolicy, clientTimeoutMicros, electionTimeoutMicros, load, openPerSecond, readPercent } = world.config;
  return {
    clients,
    batchSize,
    syncPolicy,
    clientTimeoutMicros,
    electionTimeoutMicros,
    perSecond: load === 'open' ? clients * openPerSecond : null,
    hasReads: readPercent > 0,
    hasUnloggedReads: readPercent > 0 && world.config.readMode !== 'log',
    hasReceiveCost: world.config.receiveMicros > 0,
    window: windowOf(world),
    isAlpha: windowOf(world) === fixedAlphaOf(world),
    isBackground: !isHeavy,
    faults: listLoadFaults(world),
  };
}

export class LoadSummary {
  /** The latest complete bins, oldest first. */
  bins: readonly LoadBin[] = [];
  /** The number of the bin that is being measured. It follows the last of `bins`. */
  binNumber = 0;
  /** The latest changes of the load's state, oldest first, without the updates. */
  changes: readonly LoadChange[] = [];
  /** The latest change or update. */
  latest: LoadChange | null = null;
  /** Whether the clients' load is heavy, or has been and has left commands waiting. */
  isHeavy: boolean;
  /** The commands that clients have given up since the run began. */
  unsent = 0;
  /** The number of events at the last fault, repair or change of role, or at the last sample without a leader. */
  disturbedAt: EventNumber = 0;
  /** The number of events at the user's last command, or at the last sample at which the user waited for a reply. */
  userWaitedAt: EventNumber = -Infinity;
  private judgment: LoadJudgment = INITIAL_LOAD_JUDGMENT;
  private open = new OpenBin();
  private sampleNumber = 0;
  /** The time of the next sample, or of the bin's end. */
  private dueAt: Micros = 0;

  constructor(isHeavy: boolean) {
    this.isHeavy = isHeavy;
  }

  /** The commands without a reply. */
  get waiting(): number {
    return (this.bins.at(-1)?.waiting ?? 0) + this.open.backlogGrowth;
  }

  /** The latest change or update, unless an input has outdated it. */
  get current(): LoadChange | null {
    return this.judgment.isOutdated ? null : this.latest;
  }

  /** Whether the latest bins show the state of `current` again. */
  get isConfirmed(): boolean {
    return this.judgment.isConfirmed;
  }

  /** Call before the world executes an event at the time `at`. */
  advanceTo(at: Micros, world: AnyWorld): void {
    const firstEmptyBin = this.binNumber + 1;
    while (this.dueAt <= at) {
      if (this.sampleNumber < SAMPLES_PER_BIN) {
        this.sampleUntil(at, world);
        continue;
      }
      this.closeBin(world, at);
      if (this.binNumber > firstEmptyBin && !this.hasWorkload(world)) this.repeatEmptyBin(at);
    }
  }

  /** Call after the world has executed the event. */
  observe(record: NormalizedEventRecord, world: AnyWorld): void {
    const { happening, notes } = record;
    this.open.count(record);
    for (const { kind } of notes)
      if (kind === 'campaigned' || kind === 'elected' || kind === 'stepped-down') this.disturbedAt = world.events;
    if (happening.kind !== 'input') return;
    if (happening.input.kind === 'command') {
      this.userWaitedAt = world.events;
      return;
    }
    if (!isSettingInput(happening.input)) this.disturbedAt = world.events;
    this.judgment = restartJudgment(this.judgment, this.binNumber);
    this.updateHeaviness(world);
  }

  clone(): LoadSummary {
    const copy = Object.assign(new LoadSummary(this.isHeavy), this);
    copy.open = this.open.clone();
    return copy;
  }

  /** Samples the queues up to `at` or the end of the current bin. No event happens in that time, so the leader cannot change. */
  private sampleUntil(at: Micros, world: AnyWorld): void {
    const isIdle = this.waiting <= 0;
    const leader = isIdle ? undefined : findWorkingLeader(world);
    while (this.dueAt <= at && this.sampleNumber < SAMPLES_PER_BIN) {
      if (!isIdle) this.open.sample(world, leader, this.dueAt);
      this.dueAt = this.binNumber * LOAD_BIN_MICROS + Math.floor((++this.sampleNumber * LOAD_BIN_MICROS) / SAMPLES_PER_BIN);
    }
    if (isIdle) return;
    if (leader === undefined) this.disturbedAt = world.events;
    if (world.sessions.some(({ client, state }) => client === USER_CLIENT_ID && state !== 'idle')) this.userWaitedAt = world.events;
  }

  private closeBin(world: AnyWorld, at: Micros): void {
    const bin = this.open.close(world, this.bins.at(-1));
    this.bins = [...this.bins.slice(1 - MAX_BINS), bin];
    this.unsent += bin.unsent;
    this.open = new OpenBin();
    this.binNumber++;
    this.sampleNumber = 0;
    if (!this.hasWorkload(world)) return;
    const judgeLoad = LOAD_JUDGE.get();
    const { judgment, news } = judgeLoad(this.judgment, { bins: this.bins, endBin: this.binNumber, world });
    this.judgment = judgment;
    const wasHeavy = this.isHeavy;
    this.updateHeaviness(world);
    if (news === null) return;
    // The event that closes the bin is about to be executed. If it closes several bins, the last report stands for all.
    const event = world.events + 1;
    const isUpdate = news.isUpdate && this.changes.at(-1)?.event !== event;
    this.latest = { report: news.report, setup: describeSetup(world, wasHeavy), event, at, isUpdate };
    if (!isUpdate) this.changes = [...this.changes.filter((change) => change.event < event).slice(1 - MAX_CHANGES), this.latest];
  }

  /**
   * With slow timers, hours can pass between two events. The last bin had no event, so the bins up to `at` are equal to it, unless the
   * leader's queues were still draining.
   */
  private repeatEmptyBin(at: Micros): void {
    const bin = this.bins.at(-1)!;
    if (bin.leader.cpuWaitMicros + bin.leader.cardWaitMicros + bin.leader.linksWaitMicros > 0) return;
    const count = Math.floor(at / LOAD_BIN_MICROS) - this.binNumber;
    this.bins = [...this.bins, ...Array.from({ length: Math.min(count, MAX_BINS) }, () => bin)].slice(-MAX_BINS);
    this.binNumber += count;
    this.dueAt = this.binNumber * LOAD_BIN_MICROS;
  }

  private hasWorkload({ config }: AnyWorld): boolean {
    return !config.oneValue && (config.clients > 0 || this.isHeavy);
  }

  private updateHeaviness({ config }: AnyWorld): void {
    this.isHeavy = isHeavyLoad(config) || (this.isHeavy && config.clients === 0 && this.waiting > 0);
  }
}

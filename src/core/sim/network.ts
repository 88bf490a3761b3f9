// The simulated network: per message a delay, perhaps a loss or a copy; directed cuts. What a node sends passes its network card first, whoever it is
// for, and then its link. A message that is lost still travels a while, so that its loss is an event of its own.
import { between, chance, cloneStream, makeStream, pick, type Stream } from '../../base/prng.ts';
import { isClient, type Address, type EventNumber, type Micros } from '../../base/units.ts';
import type { Config } from './config.ts';
import type { Flight } from './events.ts';
import type { AnyProtocol, Protocol } from './protocol.ts';
import { linkDelay } from './regions.ts';
import { timeOfBytes } from './sizes.ts';

/** What a heavy-tailed delay adds, in per cent of the delay: most nothing, one in sixteen ten times as much. */
const HEAVY_PERCENT = [0, 0, 0, 0, 0, 0, 0, 0, 5, 10, 20, 40, 80, 150, 300, 900];
/** When the last byte of the message is through what `free` keeps, which carries one after another. */
function passed(free: Map<number, number>, key: number, now: Micros, bytes: number, kibPerSecond: number): Micros {
  const done = Math.max(now, free.get(key) ?? 0) + timeOfBytes(bytes, kibPerSecond);
  free.set(key, done);
  return Math.ceil(done);
}

const linkKey = (from: Address, to: Address): number => from * 1000 + to;

/** Owned; copy with `clone()`. */
export class Network<P extends AnyProtocol> {
  private readonly rules: Protocol<P>;
  private delays: Stream;
  private losses: Stream;
  private copies: Stream;
  private nextId = 1;
  private cut = new Set<number>();
  /** Nodes cut off from everybody: from clients that come later as well. */
  private isolated = new Set<Address>();
  /** Per link the latest arrival so far, for links that keep order. */
  private latest = new Map<number, Micros>();
  /** When each link, and each node's card, is free again, where bandwidth is bounded. In µs, not rounded. */
  private linkFree = new Map<number, number>();
  private cardFree = new Map<Address, number>();

  constructor(rules: Protocol<P>, seed: number) {
    this.rules = rules;
    this.delays = makeStream(seed, 'network delay');
    this.losses = makeStream(seed, 'network loss');
    this.copies = makeStream(seed, 'network duplication');
  }

  isCut(from: Address, to: Address): boolean {
    return this.cut.size > 0 && this.cut.has(linkKey(from, to));
  }

  /** Every directed link that is cut. */
  cuts(): readonly (readonly [Address, Address])[] {
    return [...this.cut].map((k) => [Math.floor(k / 1000), k % 1000] as const);
  }

  setCut(from: Address, to: Address, cut: boolean): void {
    if (from === to) return;
    if (cut) this.cut.add(linkKey(from, to));
    else this.cut.delete(linkKey(from, to));
  }

  /** Cuts every link of the node with the others, both ways. */
  isolate(node: Address, others: readonly Address[]): void {
    this.isolated.add(node);
    for (const other of others) this.setBoth(node, other);
  }

  /** Somebody new: not to be reached from where nobody is. */
  join(address: Address): void {
    for (const node of this.isolated) this.setBoth(node, address);
  }

  heal(): void {
    this.cut.clear();
    this.isolated.clear();
  }

  /** Puts a message on its way: one flight, or two where the network duplicates it. `now`: when its sender is done with it. */
  send(config: Config, from: Address, to: Address, message: P['message'], now: Micros, sentBy: EventNumber): readonly Flight<P>[] {
    const left = this.throughCard(config, from, message, now);
    const flight = this.launch(config, from, to, message, left, sentBy);
    if (!chance(this.copies, config.duplicatePpm)) return [flight];
    return [flight, { ...this.launch(config, from, to, message, left, sentBy), copyOf: flight.id }];
  }

  /** Until when a node's card has something to send. */
  cardBusyUntil(node: Address): Micros {
    return Math.ceil(this.cardFree.get(node) ?? 0);
  }

  /** To the node itself: no network. */
  local(node: Address, message: P['message'], now: Micros, sentBy: EventNumber): Flight<P> {
    return { id: this.nextId++, from: node, to: node, message, sentAt: now, endsAt: now, arrivesAt: now, fate: 'arrive', sentBy };
  }

  /** A copy made by hand: it travels anew from now on. */
  copy(config: Config, original: Flight<P>, now: Micros): Flight<P> {
    const { from, to, message, sentBy } = original;
    const flight = this.launch({ ...config, lossPpm: 0 }, from, to, message, now, sentBy);
    return { ...flight, copyOf: original.id };
  }

  clone(): Network<P> {
    const copy = new Network(this.rules, 0);
    copy.delays = cloneStream(this.delays);
    copy.losses = cloneStream(this.losses);
    copy.copies = cloneStream(this.copies);
    copy.nextId = this.nextId;
    copy.cut = new Set(this.cut);
    copy.isolated = new Set(this.isolated);
    copy.latest = new Map(this.latest);
    copy.linkFree = new Map(this.linkFree);
    copy.cardFree = new Map(this.cardFree);
    return copy;
  }

  private setBoth(a: Address, b: Address): void {
    this.setCut(a, b, true);
    this.setCut(b, a, true);
  }

  private launch(config: Config, from: Address, to: Address, message: P['message'], now: Micros, sentBy: EventNumber): Flight<P> {
    const delay = linkDelay(config, from, to);
    const jitter = Math.min(config.jitterMicros, delay - 1);
    let arrivesAt = this.throughLink(config, from, to, message, now) + between(this.delays, delay - jitter, delay + jitter);
    if (config.delayShape === 'heavy') arrivesAt += Math.floor((delay * pick(this.delays, HEAVY_PERCENT)) / 100);
    const lost = chance(this.losses, config.lossPpm);
    if (config.fifo) arrivesAt = this.inOrder(from, to, arrivesAt);
    const fate = this.isCut(from, to) ? 'cut' : lost ? 'lost' : 'arrive';
    const endsAt = fate === 'arrive' ? arrivesAt : now + Math.max(1, (arrivesAt - now) >> 1);
    const waits = config.byHand && fate === 'arrive' && !isClient(from) && !isClient(to);
    return { id: this.nextId++, from, to, message, sentAt: now, endsAt, arrivesAt, fate, sentBy, ...(waits ? { waits } : {}) };
  }

  // A node's card sends one message after another, whoever they are for.
  private throughCard({ cardKibPerSecond }: Config, from: Address, message: P['message'], now: Micros): Micros {
    return cardKibPerSecond === 0 || isClient(from)
      ? now
      : passed(this.cardFree, from, now, this.rules.messageBytes(message), cardKibPerSecond);
  }

  private throughLink({ bandwidthKibPerSecond }: Config, from: Address, to: Address, message: P['message'], now: Micros): Micros {
    return bandwidthKibPerSecond === 0
      ? now
      : passed(this.linkFree, linkKey(from, to), now, this.rules.messageBytes(message), bandwidthKibPerSecond);
  }

  private inOrder(from: Address, to: Address, arrivesAt: Micros): Micros {
    const key = linkKey(from, to);
    const at = Math.max(arrivesAt, (this.latest.get(key) ?? 0) + 1);
    this.latest.set(key, at);
    return at;
  }
}

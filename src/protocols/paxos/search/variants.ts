// Multi-Paxos variants in the search: ballot leader election, flexible quorums, thrifty leaders, witnesses and leadership transfers. They
// use a separate random stream and only some seeds, so adding a variant does not change the other seeds.
import { below, chance, makeStream, pick, type Stream } from '../../../base/prng.ts';
import type { Config } from '../../../core/sim/config.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import { Chaos } from '../../../core/search/chaos.ts';

/** True for every fifth Multi-Paxos seed above 100, if all rules are enabled. */
export const hasVariants = ({ seed, protocol, switches }: Config): boolean =>
  protocol === 'multi-paxos' && switches.length === 0 && seed > 100 && seed % 5 === 0;

/** Picks the variant settings for a seed and injects its faults. Stateful; use one instance per run. */
export class Variants {
  readonly config: Partial<Config>;
  private readonly chaos: Chaos;
  private readonly stream: Stream;
  private readonly actPpm: number;

  constructor({ seed, nodes }: Config) {
    const s = makeStream(seed, 'search variants');
    const quorum2 = chance(s, 500_000) ? 1 + below(s, nodes) : 0;
    const witnesses = chance(s, 400_000) ? below(s, nodes) : 0;
    this.config = {
      ...(chance(s, 350_000) && { election: 'ble' }),
      quorum1: quorum2 === 0 ? 0 : nodes + 1 - quorum2,
      quorum2,
      witnesses,
      thrifty: chance(s, 400_000),
      preferredLeader: chance(s, 300_000) ? 1 + below(s, nodes) : 0,
    };
    // With witnesses or flexible quorums, a lost disk may hold the only copy of the state or be needed by every quorum.
    this.chaos = new Chaos(seed, [], quorum2 > 0 || witnesses > 0 ? ['lose-disk', 'damage'] : []);
    this.actPpm = pick(s, [0, 5_000, 20_000]);
    this.stream = s;
  }

  /** Returns the faults and operator actions to apply after an event. Usually empty. */
  after(record: EventRecord<AnyProtocol>, world: AnyWorld): readonly Input[] {
    return [...this.chaos.after(record, world), ...this.operate(world)];
  }

  private operate(world: AnyWorld): readonly Input[] {
    const s = this.stream;
    if (!chance(s, this.actPpm)) return [];
    if (chance(s, 800_000)) return [{ kind: 'transfer', to: pick(s, world.nodes).id }];
    if (chance(s, 500_000)) return [{ kind: 'set', field: 'thrifty', value: !world.config.thrifty }];
    return [{ kind: 'set', field: 'preferredLeader', value: below(s, world.nodes.length + 1) }];
  }
}

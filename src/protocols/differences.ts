// The implementation choices and shared settings that make Synod's protocols behave differently. A comparison of the protocols lists the
// entries that apply, so that their effects are not mistaken for properties of the algorithms.
import { formatWordList } from '../base/index.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../core/sim/config/config.ts';
import { CONFIG_FIELDS, CONFIG_FIELD_NAMES } from '../core/sim/config/fields.ts';
import { protocolUsesSetting } from '../core/sim/protocol/protocol-catalog.ts';

/** `config` is the configuration of the Multi-Paxos run, with the α that is in effect. */
const DIFFERENCES: readonly (readonly [applies: (config: WorldConfig) => boolean, text: string])[] = [
  [
    (c) => c.window > c.alpha,
    'In Multi-Paxos, α limits the window, and the window of this run is larger than α. Raft uses the whole window.',
  ],
  [() => true, 'A Multi-Paxos candidate queues client requests until it is elected. A Raft candidate tells the client to try again.'],
  [() => true, 'Multi-Paxos backs off exponentially after a failed election. Raft always retries after one to two election timeouts.'],
  [
    (c) => c.checkQuorum && !c.preVote,
    'In Raft, check-quorum also makes a follower refuse votes while it hears from a leader. In Multi-Paxos, it only makes the leader step down.',
  ],
  [
    (c) => c.lossPpm > 0 || (c.jitterMicros > 0 && !c.fifo),
    'Links can lose or reorder messages. A Multi-Paxos follower accepts slots in any order, and the leader resends single slots. A Raft follower rejects an entry that arrives early, and the leader resends all entries after the gap.',
  ],
  [(c) => c.leaseMicros > 0, 'Only heartbeats renew a Multi-Paxos lease. Every AppendEntries message renews a Raft lease.'],
  [(c) => c.readMode === 'follower-lease', 'Raft has no follower leases, so its leader serves those reads.'],
  [
    (c) => c.checkpointEvery > 0 && c.checkpointMode === 'idle',
    'Raft does not wait for an idle period before a snapshot. It takes the snapshot in the background immediately.',
  ],
  [
    (c) => c.preferredLeader !== 0,
    'Multi-Paxos transfers leadership when the preferred leader reports that it reaches a quorum. Raft transfers it when that server’s log has caught up, at least one election timeout after an election.',
  ],
  [
    (c) => c.preferredLeader !== 0,
    'A Multi-Paxos leader abandons a transfer after two election timeouts, and serves clients while its successor catches up. A Raft leader abandons it after one election timeout, and blocks writes throughout.',
  ],
];

/** Describes the differences that can affect a comparison of runs with these configurations. Empty if all use the same protocol. */
export function describeImplementationDifferences(configs: readonly WorldConfig[]): readonly string[] {
  const config = configs.find((c) => c.protocol === 'multi-paxos');
  if (config === undefined || !configs.some((c) => c.protocol === 'raft')) return [];
  const ignored = CONFIG_FIELD_NAMES.filter(
    (name) => name !== 'alpha' && !protocolUsesSetting({ protocol: 'raft' }, name) && config[name] !== DEFAULT_CONFIG[name],
  ).map((name) => `“${CONFIG_FIELDS[name].label}”`);
  return [
    ...(ignored.length === 0 ? [] : [`Only Multi-Paxos uses ${formatWordList(ignored)}, so the runs differ in more than the protocol.`]),
    ...DIFFERENCES.filter(([applies]) => applies(config)).map(([, text]) => text),
  ];
}

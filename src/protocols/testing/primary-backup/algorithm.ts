// Primary-backup replication, the smallest protocol that the simulator can run. n1 is always the primary, and an entry is committed once
// every node has synced it. Only tests use this protocol: it shows that shared code needs no changes for a new one.
import type { NodeId, Slot } from '../../../base/units.ts';
import { clientOfSession, type Entry } from '../../../consensus/entry.ts';
import type { ClientMessage } from '../../../consensus/client-messages.ts';
import type { CommonNodeDecision, HostEffect, GenericNodeInput } from '../../../consensus/effects.ts';
import type { CommonNodeState, DiskIdentityRecord } from '../../../consensus/node.ts';
import type { CommonSettings, DisabledRules } from '../../../consensus/settings.ts';
import { StateMachine } from '../../../consensus/state-machine.ts';

const PRIMARY: NodeId = 1;

export type PrimaryBackupMessage =
  /** Carries the entries that follow index `after`. */
  | { readonly type: 'Replicate'; readonly after: Slot; readonly entries: readonly Entry[]; readonly commitIndex: Slot }
  | { readonly type: 'Stored'; readonly index: Slot }
  | ClientMessage;
export type PrimaryBackupRecord = DiskIdentityRecord | { readonly type: 'copy'; readonly index: Slot; readonly entry: Entry };
export type PrimaryBackupDecision = Extract<CommonNodeDecision, { kind: 'apply' }> | { readonly kind: 'copy'; readonly index: Slot };
export type PrimaryBackupTimer = 'replicate';
export type PrimaryBackupInput = GenericNodeInput<PrimaryBackupMessage, PrimaryBackupTimer>;
export type PrimaryBackupEffect = HostEffect<PrimaryBackupMessage, PrimaryBackupRecord, PrimaryBackupTimer> | PrimaryBackupDecision;
export type PrimaryBackupSettings = CommonSettings & { readonly broken: DisabledRules<string> };

export class PrimaryBackupLog {
  readonly floor: Slot = 0;
  readonly entries: Entry[];

  constructor(entries: Entry[]) {
    this.entries = entries;
  }

  last(): Slot {
    return this.entries.length;
  }
}

export interface PrimaryBackupNode extends CommonNodeState {
  settings: PrimaryBackupSettings;
  readonly log: PrimaryBackupLog;
  /** At the primary: the last index that each node has synced, by node ID. */
  readonly stored: Record<NodeId, Slot>;
}

export const recoverPrimaryBackupNode = (
  id: NodeId,
  settings: PrimaryBackupSettings,
  records: Iterable<PrimaryBackupRecord>,
  damage: string | null,
): PrimaryBackupNode => ({
  id,
  settings,
  damage,
  role: id === PRIMARY ? 'leader' : 'follower',
  leader: PRIMARY,
  commitIndex: 0,
  appliedIndex: 0,
  machine: new StateMachine(),
  taking: null,
  log: new PrimaryBackupLog([...records].flatMap((r) => (r.type === 'copy' ? [r.entry] : []))),
  stored: {},
});

export function stepPrimaryBackupNode(node: PrimaryBackupNode, input: PrimaryBackupInput): readonly PrimaryBackupEffect[] {
  if (node.damage !== null) return [];
  if (input.kind === 'start') return [acknowledge(node), ...replicate(node)];
  if (input.kind === 'timer') return replicate(node);
  if (input.kind !== 'message') return [];
  const { from, message: m } = input;
  switch (m.type) {
    case 'Request': {
      const { session, sequence, operation } = m;
      if (node.id !== PRIMARY) return [{ kind: 'send', to: from, message: { type: 'Redirect', session, sequence, leader: PRIMARY } }];
      return [...append(node, { type: 'commands', commands: [{ session, sequence, operation }] }), acknowledge(node)];
    }
    case 'Replicate': {
      const missing = m.after > node.log.last() ? [] : m.entries.slice(node.log.last() - m.after);
      return [...missing.flatMap((entry) => append(node, entry)), acknowledge(node), ...commit(node, m.commitIndex)];
    }
    case 'Stored': {
      node.stored[from] = Math.max(node.stored[from] ?? 0, m.index);
      const required = node.settings.broken.has('skip-backups') ? [PRIMARY] : node.settings.members;
      return [...commit(node, Math.min(...required.map((id) => node.stored[id] ?? 0))), ...(from === PRIMARY ? replicate(node) : [])];
    }
    default:
      return [];
  }
}

function append(node: PrimaryBackupNode, entry: Entry): readonly PrimaryBackupEffect[] {
  const index = node.log.entries.push(entry);
  return [
    { kind: 'copy', index },
    { kind: 'write', record: { type: 'copy', index, entry }, then: [] },
  ];
}

const acknowledge = (node: PrimaryBackupNode): PrimaryBackupEffect => ({
  kind: 'write',
  record: null,
  then: [{ to: PRIMARY, message: { type: 'Stored', index: node.log.last() } }],
});

// The primary sends only entries that it has synced, so after a crash no backup replica is ahead of the primary.
function replicate({ id, settings, log, stored, commitIndex }: PrimaryBackupNode): readonly PrimaryBackupEffect[] {
  if (id !== PRIMARY) return [];
  const send = (to: NodeId, after = stored[to] ?? 0): PrimaryBackupEffect => ({
    kind: 'send',
    to,
    message: { type: 'Replicate', after, entries: log.entries.slice(after, stored[PRIMARY] ?? 0), commitIndex },
  });
  const backups = settings.members.filter((member) => member !== PRIMARY);
  return [...backups.map((to) => send(to)), { kind: 'timer', timer: 'replicate', min: settings.resendMicros, max: settings.resendMicros }];
}

function commit(node: PrimaryBackupNode, upTo: Slot): readonly PrimaryBackupEffect[] {
  const effects: PrimaryBackupEffect[] = [];
  while (node.commitIndex < Math.min(upTo, node.log.last())) {
    const slot = ++node.commitIndex;
    node.appliedIndex = slot;
    const entry = node.log.entries[slot - 1]!;
    const commands = entry.type === 'commands' ? entry.commands : [];
    const results = commands.map((c) => ({ session: c.session, sequence: c.sequence, ...node.machine.apply(c, true) }));
    effects.push({ kind: 'apply', slot, entry, digest: node.machine.digest(), results });
    for (const { session, sequence, result } of node.id === PRIMARY ? results : []) {
      const message = { type: 'Reply', session, sequence, result, appliedIndex: slot, mode: 'log', behind: 0 } as const;
      effects.push({ kind: 'send', to: clientOfSession(session), message });
    }
  }
  return effects;
}

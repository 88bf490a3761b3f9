// Text for the log grid: cell labels, and cell and row descriptions for screen readers and the line below the grid.
import { formatAddress, formatNodeList, type Slot } from '../../base/index.ts';
import { protocolUiTextsOf } from '../sim/protocol-catalog.ts';
import type { ProtocolUiStrings } from '../sim/protocol-texts.ts';
import type { LogCellViewModel, LogViewModel, NodeViewModel } from './frame.ts';
import { spellOutCell } from './labels.ts';

/** Longer entries are truncated in a cell. The full text appears below the grid and in the inspector. */
const MAX_CELL_CHARACTERS = 5;

/** Abbreviates an entry to fit a cell: `x=9 if v2` becomes `x=9…`, and the batch `x=9 +11` becomes `x +11`. */
export function abbreviateEntry(text: string): string {
  if (isConfigurationText(text)) return abbreviateMembers(text);
  if (text.length <= MAX_CELL_CHARACTERS) return text;
  const more = / \+\d+$/.exec(text)?.[0];
  if (more !== undefined) return `${text.slice(0, Math.max(1, MAX_CELL_CHARACTERS - more.length)).replace(/\W$/, '')}${more}`;
  return `${text.slice(0, MAX_CELL_CHARACTERS - 1).trimEnd()}…`;
}

/** Whether the text is a configuration entry such as `{n1 n2 n4}` (rule M1). */
const isConfigurationText = (text: string): boolean => text.startsWith('{') && text.endsWith('}');

/** Abbreviates members to their numbers, `{2 3 4}`, or to a count if there are too many, `{5 n}`. */
function abbreviateMembers(text: string): string {
  if (text.includes('+')) return 'joint';
  const members = text.slice(1, -1).split(' ');
  return members.length > 3 ? `{${members.length} n}` : `{${members.map((m) => m.slice(1)).join(' ')}}`;
}

interface EntryNotation {
  /** Matches an entry's text. */
  readonly pattern: RegExp;
  readonly example: string;
  readonly name: string;
  /** Explains an entry, given the groups that `pattern` captured. */
  readonly explain: (...groups: string[]) => string;
}

/** The notations of log entries, as `formatEntry` prints them. */
export const ENTRY_NOTATIONS: readonly EntryNotation[] = [
  { pattern: /^∅$/, example: '∅', name: 'no-op', explain: () => 'changes nothing' },
  { pattern: /^(\S+?)=(\S+)$/, example: 'x=4', name: 'write', explain: (key, value) => `sets key ${key} to ${value}` },
  { pattern: /^(\S+)\?$/, example: 'x?', name: 'read', explain: (key) => `reads key ${key}` },
  {
    pattern: /^(\S+?)=(\S+) if v(\d+)$/,
    example: 'x=4 if v0',
    name: 'compare-and-set',
    explain: (key, value, version) =>
      `sets key ${key} to ${value} only if ${key} ${version === '0' ? 'does not exist yet (version 0)' : `is at version ${version}`}`,
  },
  { pattern: /^del (\S+)$/, example: 'del x', name: 'delete', explain: (key) => `deletes key ${key}` },
  { pattern: /^(.+) \+(\d+)$/, example: 'x=4 +2', name: 'batch', explain: (first, more) => `holds ${first} and ${more} more` },
  { pattern: /^\{(.+)\}$/, example: '{n1 n2}', name: 'configuration', explain: () => 'lists the members of the cluster' },
];

/** Explains an entry's notation in a sentence, such as `t=2 sets key t to 2.` Returns '' for an empty cell. */
export function explainEntryText(text: string): string {
  for (const { pattern, explain } of ENTRY_NOTATIONS) {
    const match = pattern.exec(text);
    if (match !== null) return `${text} ${explain(...match.slice(1))}.`;
  }
  return '';
}

const describeEntry = (cell: LogCellViewModel): string =>
  cell.noop ? 'a no-op' : isConfigurationText(cell.text) ? `the configuration ${cell.text}` : cell.text;

const describeBallot = ({ ballot }: LogCellViewModel, t: ProtocolUiStrings): string =>
  ballot === null ? '' : ` ${t.describeEntryBallot(ballot)}`;

const cellStateLabel = (state: string, t: ProtocolUiStrings): string => (state === 'voted' || state === 'chosen' ? t[state] : state);

/** Describes the membership in effect at the slot. Returns '' if the log shows no membership change. */
export function describeMembershipAtSlot(log: Pick<LogViewModel, 'members'>, slot: Slot, t: ProtocolUiStrings): string {
  const { members = [] } = log;
  const current = members.findLast((m) => m.from <= slot) ?? members[0];
  if (members.length < 2 || current === undefined) return '';
  const since = current === members[0] ? '' : ` (since ${t.slot} ${current.from})`;
  return ` Members: ${formatNodeList(current.members)}${since}.`;
}

/** Returns the visible slots at which a new configuration takes effect (rule M3). */
export function configurationStartSlots({ members = [], first, count }: Pick<LogViewModel, 'members' | 'first' | 'count'>): Slot[] {
  return members.slice(1).flatMap((m) => (m.from >= first && m.from < first + count ? [m.from] : []));
}

/** Describes whether a slot is actually chosen according to the votes on all disks, regardless of what any node knows. */
export function describeGroundTruthCell(cell: LogCellViewModel, slot: Slot, t: ProtocolUiStrings): string {
  if (cell.state === 'folded') return `Global view, ${t.slot} ${slot}: ${t.chosen}, and compacted into a ${t.checkpoint}.`;
  if (cell.state === 'empty') return `Global view, ${t.slot} ${slot}: nothing is ${t.chosen} yet.`;
  const ballot = describeBallot(cell, t);
  const applied = cell.state === 'applied' ? ', and it is applied' : '';
  return `Global view, ${t.slot} ${slot}: ${describeEntry(cell)} is ${t.chosen}${ballot}${applied}.`;
}

export function describeLogCell(cell: LogCellViewModel, slot: Slot, node: number, t: ProtocolUiStrings): string {
  const [entry, ballot] = [describeEntry(cell), describeBallot(cell, t)];
  const state = {
    empty: 'empty',
    gap: `a gap. The node has no value for this ${t.entry}, but knows of a later ${t.entry}`,
    written: `its ${t.stored.noun} ${entry}${ballot} is written but not synced, so a crash can lose it`,
    voted: `${t.stored.status} ${entry}${ballot}; the ${t.vote} is synced`,
    chosen: `knows that ${entry} is ${t.chosen}${ballot}; not applied yet`,
    folded: `compacted into the node’s ${t.checkpoint}`,
    applied: `has applied ${entry}${ballot === '' ? '' : `, ${t.chosen}${ballot}`}`,
  }[cell.state];
  return `${formatAddress(node)}, ${t.slot} ${slot}: ${state}.`;
}

/** Describes a node's row in one sentence: its applied index and the pending slots above it. */
export function describeLogRow(node: NodeViewModel, log: LogViewModel): string {
  const t = protocolUiTextsOf(node);
  const cells = log.rows.find((r) => r.node === node.id)?.cells ?? [];
  const open = cells.flatMap((c, i) => {
    if (c.state === 'empty' || c.state === 'applied' || c.state === 'folded') return [];
    const slot = log.first + i;
    if (c.state === 'gap') return [`${t.slot} ${slot} is a gap`];
    return [`${t.slot} ${slot} ${cellStateLabel(c.state, t)} ${spellOutCell(c)}${c.ballot === null ? '' : ` in ${c.ballot.text}`}`];
  });
  const { membership = 'member' } = node;
  const membershipText = node.unaware === true ? ', removed but not yet informed,' : membership === 'member' ? '' : `, ${membership},`;
  const status = node.status === 'up' ? membershipText : ` is ${node.status},`;
  return `${formatAddress(node.id)}${status} ${node.witness === true ? 'is a witness and has learned' : 'has applied'} up to ${t.slot} ${node.appliedIndex}${open.length === 0 ? '' : `; ${open.join(', ')}`}.`;
}

/** Formats the range of slots in which the leader may propose, such as `window 13–20`. */
export function formatProposalWindow(log: LogViewModel): string {
  if (log.windowEnd <= log.commitIndex) return `commit ${log.commitIndex}`;
  return `window ${log.commitIndex + 1}–${log.windowEnd}`;
}

/** Returns the role or status shown next to a node's name in its row label. */
export function logRowRoleLabel(node: NodeViewModel, short: boolean): string {
  if (node.status === 'crashed') return short ? 'down' : 'crashed';
  if (node.status === 'damaged') return node.disk.full === true ? 'full' : short ? 'failed' : 'damaged';
  if (node.status === 'paused') return 'paused';
  if (node.role === 'leader') return 'leader';
  if (node.unaware === true || node.membership === 'removed') return short ? 'left' : 'removed';
  if (node.membership === 'learner') return short ? 'learn.' : 'learner';
  if (node.membership === 'proposer') return short ? 'prop.' : 'proposer';
  if (node.membership === 'idle') return 'idle';
  if (node.witness === true) return short ? 'witn.' : 'witness';
  if (node.role === 'candidate') return short ? 'cand.' : 'candidate';
  return '';
}

export const logCellLabel = (cell: LogCellViewModel): string =>
  cell.state === 'gap' ? 'gap' : cell.noop ? 'no-op' : abbreviateEntry(cell.text);

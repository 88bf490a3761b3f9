// Describes the cells of the log in All panels, for screen readers and for the line below the rows.
import { currentNotation, formatAddress, formatNodeList, type Slot, type Terms } from '../../base/index.ts';
import { BARE_VALUE_KEY } from '../../consensus/index.ts';
import type { LogCellViewModel, LogViewModel } from './frame.ts';

/** Whether the text is a configuration entry such as `{n1 n2 n4}` (rule M1). */
const isConfigurationText = (text: string): boolean => text.startsWith('{') && text.endsWith('}');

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
  const isPlainValue = text !== '' && currentNotation().values === 'plain';
  return isPlainValue ? `${text} sets key ${BARE_VALUE_KEY} to ${text}.` : '';
}

const describeEntry = (cell: LogCellViewModel): string =>
  cell.noop ? 'a no-op' : isConfigurationText(cell.text) ? `the configuration ${cell.text}` : cell.text;

const describeBallot = ({ ballot }: LogCellViewModel, t: Terms): string => (ballot === null ? '' : ` ${t.describeEntryBallot(ballot)}`);

/** Describes the membership in effect at the slot. Returns '' if the log shows no membership change. */
export function describeMembershipAtSlot(log: Pick<LogViewModel, 'members'>, slot: Slot, t: Terms): string {
  const { members = [] } = log;
  const current = members.findLast((m) => m.from <= slot) ?? members[0];
  if (members.length < 2 || current === undefined) return '';
  const since = current === members[0] ? '' : ` (since ${t.slot.singular} ${current.from})`;
  return ` Members: ${formatNodeList(current.members)}${since}.`;
}

/** Describes whether a slot is actually chosen according to the votes on all disks, regardless of what any node knows. */
export function describeGroundTruthCell(cell: LogCellViewModel, slot: Slot, t: Terms): string {
  if (cell.state === 'folded')
    return `Global view, ${t.slot.singular} ${slot}: ${t.choose.participle}, and compacted into a ${t.checkpoint.singular}.`;
  if (cell.state === 'empty') return `Global view, ${t.slot.singular} ${slot}: nothing is ${t.choose.participle} yet.`;
  const ballot = describeBallot(cell, t);
  const applied = cell.state === 'applied' ? ', and it is applied' : '';
  return `Global view, ${t.slot.singular} ${slot}: ${describeEntry(cell)} is ${t.choose.participle}${ballot}${applied}.`;
}

export function describeLogCell(cell: LogCellViewModel, slot: Slot, node: number, t: Terms): string {
  const [entry, ballot] = [describeEntry(cell), describeBallot(cell, t)];
  const state = {
    empty: 'empty',
    gap: `a gap. The node has no value for this ${t.entry.singular}, but knows of a later ${t.entry.singular}`,
    written: `its ${t.stored.noun} ${entry}${ballot} is written but not synced, so a crash can lose it`,
    voted: `${t.stored.status} ${entry}${ballot}; the ${t.vote.singular} is synced`,
    chosen: `knows that ${entry} is ${t.choose.participle}${ballot}; not applied yet`,
    folded: `compacted into the node’s ${t.checkpoint.singular}`,
    applied: `has applied ${entry}${ballot === '' ? '' : `, ${t.choose.participle}${ballot}`}`,
  }[cell.state];
  return `${formatAddress(node)}, ${t.slot.singular} ${slot}: ${state}.`;
}

/** Formats the range of slots in which the leader may propose, such as `window 13–20`. */
export function formatProposalWindow(log: LogViewModel): string {
  if (log.windowEnd <= log.commitIndex) return `commit ${log.commitIndex}`;
  return `window ${log.commitIndex + 1}–${log.windowEnd}`;
}

// How a step names commands and log entries. The page finds these names in a caption to color them.
import { currentNotation, parseNodeName, truncateText } from '../../base/index.ts';
import { formatShortOperation, spellOperation, type Entry, type Operation } from '../../consensus/index.ts';

/** A plain value that is also the name of a node keeps its key, so that a step does not say “You send B to A”. */
function keepKeyOfAmbiguousValue(operation: Operation): string {
  const isAmbiguous = operation.op === 'put' && parseNodeName(operation.value, currentNotation()) !== null;
  return isAmbiguous ? spellOperation(operation) : formatShortOperation(operation);
}

const MAX_KEY_CHARS = 28;

export const nameKey = ({ key }: Operation): string => truncateText(key, MAX_KEY_CHARS);

/** A read and a condition are spelled out, because the board's legend does not explain `x?` or `if v1`. */
export function nameOperation(operation: Operation, determiner: 'a' | 'that' = 'a'): string {
  if (operation.op === 'get') return `${determiner} read of ${nameKey(operation)}`;
  if (operation.op !== 'cas') return keepKeyOfAmbiguousValue(operation);
  const { key, value, expect } = operation;
  return `${keepKeyOfAmbiguousValue({ op: 'put', key, value })} (if the key ${expect === 0 ? 'is absent' : `has version ${expect}`})`;
}

export function nameEntry(entry: Entry, determiner: 'a' | 'that' = 'a'): string {
  if (entry.type === 'configuration') return entry.old === undefined ? 'the new configuration' : 'the joint configuration';
  if (entry.type === 'noop') return `${determiner} no-op`;
  const { commands } = entry;
  return commands.length === 1 ? nameOperation(commands[0]!.operation, determiner) : `${determiner} batch of ${commands.length} commands`;
}

/** Names a compare-and-set as its record in Records does. */
export function nameStoredEntry(entry: Entry): string {
  const only = entry.type === 'commands' && entry.commands.length === 1 ? entry.commands[0]!.operation : null;
  return only?.op === 'cas' ? formatShortOperation(only) : nameEntry(entry);
}

/** Names a compare-and-set like the write that it attempts. */
export function nameEntryBriefly(entry: Entry): string {
  const only = entry.type === 'commands' && entry.commands.length === 1 ? entry.commands[0]!.operation : null;
  return only?.op === 'cas' ? nameOperation({ op: 'put', key: only.key, value: only.value }) : nameEntry(entry);
}

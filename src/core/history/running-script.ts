// Finds the script that a position of a branch belongs to.
import { partitionPoint, type EventNumber } from '../../base/index.ts';
import { scriptEndOf, type ScriptMark } from '../sim/script-mark.ts';
import type { InputJournalEntry } from '../sim/types.ts';

/** Returns how many inputs have been applied after `event` events. */
export const countAppliedInputs = (journal: readonly InputJournalEntry[], event: EventNumber): number =>
  partitionPoint(journal.length, (i) => journal[i]!.event < event);

/** A script can wait before its first input. The story's election begins with the run. */
export const hasScriptBegun = ({ name, start }: ScriptMark, event: EventNumber): boolean => start < event || name === 'election';

/** Returns the plan that has led to the state after `event` events. An input without a mark ends a script. */
export function findScriptAt(journal: readonly InputJournalEntry[], event: EventNumber): ScriptMark | undefined {
  const applied = countAppliedInputs(journal, event);
  const last = journal[applied - 1]?.script;
  const next = journal[applied]?.script;
  const mark = next !== undefined && next.start !== last?.start && hasScriptBegun(next, event) ? next : last;
  return mark !== undefined && event <= (mark.nextInput ?? scriptEndOf(mark)) ? mark : undefined;
}

/** Returns the script that an input after `event` events would interrupt. */
export function findRunningScript(journal: readonly InputJournalEntry[], event: EventNumber): ScriptMark | undefined {
  const mark = findScriptAt(journal, event);
  return mark !== undefined && event < scriptEndOf(mark) ? mark : undefined;
}

export const hasChapters = (journal: readonly InputJournalEntry[]): boolean => journal.some(({ script }) => script?.isChapter === true);

// What the last caption states even if nothing differs: the chosen values, and the user's commands.
import { sameJson } from '../../base/index.ts';
import { formatEntry, type Operation } from '../../consensus/index.ts';
import type { Moment } from '../history/moment.ts';
import { mapPair, type Pair } from './comparison.ts';
import type { SideState } from './find-differences.ts';

/** What the caption of the last stop says about the results of both runs. */
export interface ComparisonOutcome {
  /** `unknown` unless both sides still have all their chosen entries, and these agree. The differences cover only a part of a long log. */
  readonly chosen: 'none' | 'same' | 'unknown';
  readonly hasCommands: boolean;
  /** The latest command of the user that has no reply on the left. Unless a command differs, it has none on the right either. */
  readonly unanswered: Operation | null;
}

/** Returns the chosen entries in the order of their slots, or null if the log has a gap or a checkpoint has replaced an entry for good. */
function listChosen({ checks }: Moment, keepsNoOps: boolean): string[] | null {
  const entries: string[] = [];
  for (let slot = 1; slot <= checks.lastChosen(); slot++) {
    const entry = checks.chosen(slot)?.entry;
    if (entry === undefined) return null;
    if (keepsNoOps || entry.type !== 'noop') entries.push(formatEntry(entry));
  }
  return entries;
}

export function findComparisonOutcome([left, right]: Pair<SideState>): ComparisonOutcome {
  // A Raft leader's first no-op moves all later entries.
  const keepsNoOps = left.moment.world.config.protocol === right.moment.world.config.protocol;
  const [chosen, other] = mapPair([left, right], ({ moment }) => listChosen(moment, keepsNoOps));
  return {
    chosen: chosen === null || !sameJson(chosen, other) ? 'unknown' : chosen.length === 0 ? 'none' : 'same',
    hasCommands: left.commands.length > 0,
    unanswered: left.commands.findLast(({ reply }) => reply === null)?.operation ?? null,
  };
}

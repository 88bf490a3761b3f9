// Prepares the names of branches for display. A run stores only their text, in which a node cannot be told from a user's key or words.
import { currentNotation, isDefaultNotation, withNotation } from '../../../base/index.ts';
import { findDivergingInput, suggestBranchName, type Branch, type DivergingInput } from '../../../core/history/branch.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { nameAction } from '../../../core/narration/name-action.ts';
import type { AnyWorld, InputJournalEntry } from '../../../core/sim/types.ts';

/** The number that makes a repeated name unique. */
const COPY_NUMBER = / \(\d+\)$/;

/** The state before each action on a message that names a branch. Finding it takes a replay, and every update lists the branches. */
const worldsBefore = new WeakMap<InputJournalEntry, AnyWorld>();

function findWorldBefore(t: Timeline, owner: Branch, entry: InputJournalEntry): AnyWorld {
  const world = worldsBefore.get(entry) ?? t.momentOf(owner, entry.event).world;
  worldsBefore.set(entry, world);
  return world;
}

function suggestName(t: Timeline, branch: Branch, { entry, without }: DivergingInput): string {
  const owner = without ? branch.parent! : branch;
  const world = 'flight' in entry.input && entry.event <= owner.tipEvent ? findWorldBefore(t, owner, entry) : t.live.world;
  return suggestBranchName(nameAction(entry.input, world), without);
}

/** Describes the input at a branch's fork point. Returns '' if there is none. */
export function describeDivergence(t: Timeline, branch: Branch): string {
  const input = findDivergingInput(branch);
  return input === null ? '' : suggestName(t, branch, input);
}

/** A branch is named after its first input, or after the input of its parent that it undoes. */
function listNamingInputs({ journal, inherited, parent }: Branch): DivergingInput[] {
  if (parent === null) return [];
  const [own, undone] = [journal[inherited], parent.journal[inherited]];
  return [...(own ? [{ entry: own, without: false }] : []), ...(undone ? [{ entry: undone, without: true }] : [])];
}

/** A suggested name is written again from its input, in the current notation. Any other name stays as it is. */
export function formatBranchName(t: Timeline, branch: Branch): string {
  const { name } = branch;
  if (isDefaultNotation(currentNotation())) return name;
  const suffix = COPY_NUMBER.exec(name)?.[0] ?? '';
  const source = withNotation({}, () => listNamingInputs(branch).find((input) => suggestName(t, branch, input) + suffix === name));
  return source === undefined ? name : suggestName(t, branch, source) + suffix;
}

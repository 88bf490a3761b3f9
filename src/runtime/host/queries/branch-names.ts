// Prepares the names of branches for display. A run stores only their text, in which a node cannot be told from a user's key or words.
import { currentNotation, isDefaultNotation, withNotation } from '../../../base/index.ts';
import { findDivergingInput, suggestBranchName, type Branch, type DivergingInput } from '../../../core/history/branch.ts';
import { describeInput } from '../../../core/narration/describe-input.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { HasProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';

/** The number that makes a repeated name unique. */
const COPY_NUMBER = / \(\d+\)$/;

const suggestName = ({ entry, without }: DivergingInput, config: HasProtocolName): string =>
  suggestBranchName(describeInput(entry.input, termsOf(config)), without);

/** Describes the input at a branch's fork point. Returns '' if there is none. */
export function describeDivergence(branch: Branch, config: HasProtocolName): string {
  const input = findDivergingInput(branch);
  return input === null ? '' : suggestName(input, config);
}

/** A branch is named after its first input, or after the input of its parent that it undoes. */
function listNamingInputs({ journal, inherited, parent }: Branch): DivergingInput[] {
  if (parent === null) return [];
  const [own, undone] = [journal[inherited], parent.journal[inherited]];
  return [...(own ? [{ entry: own, without: false }] : []), ...(undone ? [{ entry: undone, without: true }] : [])];
}

/** A suggested name is written again from its input, in the current notation. Any other name stays as it is. */
export function formatBranchName(branch: Branch, config: HasProtocolName): string {
  const { name } = branch;
  if (isDefaultNotation(currentNotation())) return name;
  const suffix = COPY_NUMBER.exec(name)?.[0] ?? '';
  const source = withNotation({}, () => listNamingInputs(branch).find((input) => suggestName(input, config) + suffix === name));
  return source === undefined ? name : suggestName(source, config) + suffix;
}

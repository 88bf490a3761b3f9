// Whether a result can do harm may depend on the code's other results. A probe is an extra call that finds out.
import {
  RuleCodeError,
  type CodeBallot,
  type RuleArguments,
  type RuleCall,
  type RuleFunctionName,
  type RuleProgram,
} from '../../consensus/rule-code.ts';
import type { NodeId } from '../../base/index.ts';

export const codeBallot = (round: number, owner: NodeId): CodeBallot => round * 100 + owner;
export const ownerOf = (ballot: CodeBallot): NodeId => ballot % 100;
export const roundOf = (ballot: CodeBallot): number => Math.floor(ballot / 100);

export const LOWEST_BALLOT: CodeBallot = codeBallot(1, 1);

/** Returns null if the code omits the function or fails. The caller then assumes the built-in rule. */
export function probe<Name extends RuleFunctionName>(program: RuleProgram, name: Name, args: RuleArguments[Name]): RuleCall<Name> | null {
  if (program.functions[name] === undefined) return null;
  try {
    return program.call(name, args);
  } catch (error) {
    if (error instanceof RuleCodeError) return null;
    throw error;
  }
}

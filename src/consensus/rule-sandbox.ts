// The synchronous entry to the sandbox. `loadRuleSandbox` (runtime/sandbox) registers the implementation.
import { assert } from '../base/index.ts';
import type { RuleProgram } from './rule-code.ts';

type RuleCompiler = (source: string) => RuleProgram;

let compiler: RuleCompiler | null = null;

export function registerRuleCompiler(implementation: RuleCompiler): void {
  compiler = implementation;
}

export const isRuleSandboxLoaded = (): boolean => compiler !== null;

/** Compiles rule code, or returns the cached program. Throws a `RuleCodeError`. */
export function compileRules(source: string): RuleProgram {
  assert(compiler !== null, 'Rule code needs the sandbox. Await loadRuleSandbox() first.');
  return compiler(source);
}

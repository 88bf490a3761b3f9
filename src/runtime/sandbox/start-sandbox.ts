// The root of the code that `loadRuleSandbox` loads on demand.
import { registerRuleCode } from '../../protocols/register/rule-code.ts';
import { loadQuickJsBinary } from '#quickjs-binary';
import { createInterpreter } from './interpreter.ts';
import { createRuleCompiler } from './sandbox-program.ts';

export async function startSandbox(): Promise<void> {
  registerRuleCode(createRuleCompiler(await createInterpreter(await loadQuickJsBinary())));
}

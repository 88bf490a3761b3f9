// The root of the code that `loadRuleSandbox` loads on demand.
import '../../protocols/register/rule-code.ts';
import { registerRuleCompiler } from '../../consensus/rule-sandbox.ts';
import { loadQuickJsBinary } from '#quickjs-binary';
import { createInterpreter } from './interpreter.ts';
import { createRuleCompiler } from './sandbox-program.ts';

export async function startSandbox(): Promise<void> {
  registerRuleCompiler(createRuleCompiler(await createInterpreter(await loadQuickJsBinary())));
}

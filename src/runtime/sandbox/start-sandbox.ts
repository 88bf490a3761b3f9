// The root of the code that `loadRuleSandbox` loads on demand.
import { registerRuleCode } from '../../protocols/register/rule-code.ts';
import { loadQuickJsBinary } from '#quickjs-binary';
import { inspectCall } from './inspect-call.ts';
import { createInterpreter } from './interpreter.ts';
import { isolateRules } from './isolate-rules.ts';
import { recoverSource } from './recover-source.ts';
import { createRuleCompiler } from './sandbox-program.ts';

export async function startSandbox(): Promise<void> {
  const interpreter = await createInterpreter(await loadQuickJsBinary());
  registerRuleCode({
    compile: createRuleCompiler(interpreter),
    inspect: (source, input) => inspectCall(interpreter, source, input),
    recoverSource,
    isolateRules,
  });
}

// One QuickJS instance, which runs all rule code of a thread.
import variant from '@jitl/quickjs-wasmfile-release-sync';
import { newQuickJSWASMModuleFromVariant, type QuickJSContext, type QuickJSHandle } from 'quickjs-emscripten-core';
import { HARNESS_SCRIPT, LOCKDOWN_SCRIPT, SOURCE_FILE_NAME, type HarnessRequest, type RawOutcome } from './harness.ts';
import { STACK_BYTES } from './limits.ts';

export class Interpreter {
  private readonly context: QuickJSContext;
  private readonly harness: QuickJSHandle;
  private readonly programs = new Map<string, QuickJSHandle>();

  static async load(): Promise<Interpreter> {
    return new Interpreter((await newQuickJSWASMModuleFromVariant(variant)).newContext());
  }

  private constructor(context: QuickJSContext) {
    this.context = context;
    context.runtime.setMaxStackSize(STACK_BYTES);
    context.evalCode(LOCKDOWN_SCRIPT).unwrap();
    this.harness = context.callFunction(context.evalCode(HARNESS_SCRIPT).unwrap(), context.undefined).unwrap();
  }

  run(script: string, request: HarnessRequest): RawOutcome {
    const { context } = this;
    const program = this.programs.get(script) ?? context.evalCode(script, SOURCE_FILE_NAME, { type: 'global' }).unwrap();
    this.programs.set(script, program);
    const result = context
      .newString(JSON.stringify(request))
      .consume((json) => context.callFunction(this.harness, context.undefined, program, json));
    return JSON.parse(result.unwrap().consume((json) => context.getString(json))) as RawOutcome;
  }
}

// One QuickJS instance, which runs all rule code of a thread. It is given no host function. Exceeding a limit traps in the middle of the
// interpreter's C code, so the instance recovers by restoring a snapshot of its memory.
import createModule from '@jitl/quickjs-wasmfile-release-sync/emscripten-module';
import { QuickJSFFI } from '@jitl/quickjs-wasmfile-release-sync/ffi';
import { assert } from '../../base/index.ts';
import { HARNESS_SCRIPT, LOCKDOWN_SCRIPT, SOURCE_FILE_NAME, type HarnessRequest, type RawException, type RawOutcome } from './harness.ts';
import { FUEL_PER_EXTRA_STATEMENT, MAX_FUEL, MAX_STATEMENTS, MEMORY_BYTES, STACK_BYTES } from './limits.ts';
import { meterWasm, type MeterExports } from './meter-wasm.ts';

type EmscriptenModule = Awaited<ReturnType<typeof createModule>>;
/** The address of a C object in the instance's memory. */
type Pointer = number;
/** The C functions of QuickJS, with plain numbers in place of the library's branded pointer and flag types. */
type QuickJs = { readonly [Name in keyof QuickJSFFI as Name & `QTS_${string}`]: (...args: (number | string)[]) => Pointer };

const MEMORY_PAGES = MEMORY_BYTES / 65_536;
const MAX_COMPILED_SCRIPTS = 16;
const ENCODER = new TextEncoder();
const DECODER = new TextDecoder();

/** A memory of fixed size. An attempt to grow it ends the call, so the code cannot catch the error and depend on the state of the heap. */
class FixedMemory extends WebAssembly.Memory {
  onExhausted: (() => void) | null = null;

  constructor() {
    super({ initial: MEMORY_PAGES, maximum: MEMORY_PAGES });
  }

  override grow(): never {
    this.onExhausted?.();
    throw new RangeError('The memory of the sandbox cannot grow.');
  }
}

export async function createInterpreter(binary: Uint8Array): Promise<Interpreter> {
  const compiled = await WebAssembly.compile(meterWasm(binary));
  const memory = new FixedMemory();
  let meter: MeterExports | undefined;
  const module = await new Promise<EmscriptenModule>((resolve, reject) => {
    const instantiateWasm = (imports: WebAssembly.Imports, onReady: (instance: WebAssembly.Instance) => void): WebAssembly.Exports => {
      WebAssembly.instantiate(compiled, imports).then((instance) => {
        meter = instance.exports as unknown as MeterExports;
        onReady(instance);
      }, reject);
      return {};
    };
    createModule({ wasmMemory: memory, instantiateWasm }).then(resolve, reject);
  });
  return new Interpreter(module, memory, meter!);
}

export class Interpreter {
  private readonly module: EmscriptenModule;
  private readonly quickJs: QuickJs;
  private readonly meter: MeterExports;
  private readonly words: Uint32Array;
  private readonly context: Pointer;
  private readonly harness: Pointer;
  /** The harness writes the current line here, where it can still be read after a trap. */
  private readonly lineCell: Pointer;
  /** The state before any rule code ran. The words after the copied ones were zero. */
  private readonly snapshot: { readonly words: Uint32Array; readonly stackPointer: number };
  /** The compiled function of each script since the last reset. */
  private readonly programs = new Map<string, Pointer>();
  private isOutOfMemory = false;

  constructor(module: EmscriptenModule, memory: FixedMemory, meter: MeterExports) {
    const quickJs = new QuickJSFFI(module) as unknown as QuickJs;
    this.module = module;
    this.quickJs = quickJs;
    this.meter = meter;
    this.words = new Uint32Array(memory.buffer);
    memory.onExhausted = () => {
      this.isOutOfMemory = true;
      meter.fuel.value = -1;
    };
    const runtime = quickJs.QTS_NewRuntime();
    quickJs.QTS_RuntimeSetMaxStackSize(runtime, STACK_BYTES);
    this.context = quickJs.QTS_NewContext(runtime, 0);
    this.lineCell = module._malloc(4);
    this.harness = this.call(this.evaluate(HARNESS_SCRIPT, 'harness'), [quickJs.QTS_NewArrayBuffer(this.context, this.lineCell, 4)]);
    const failure = this.takeException(this.harness) ?? this.takeException(this.evaluate(LOCKDOWN_SCRIPT, 'lockdown'));
    assert(failure === null, 'the sandbox starts', { failure });
    let end = this.words.length;
    while (this.words[end - 1] === 0) end--;
    this.snapshot = { words: this.words.slice(0, end), stackPointer: meter.stackPointer.value };
  }

  /** Runs a script from `wrapSource` in the harness. */
  run(script: string, request: HarnessRequest): RawOutcome {
    if (this.programs.size > MAX_COMPILED_SCRIPTS) this.reset();
    const outcome = this.attempt(script, request);
    // The garbage of earlier calls may have used the memory or the fuel. The second attempt starts from the snapshot.
    return outcome.kind === 'memory' || outcome.kind === 'work' ? this.attempt(script, request) : outcome;
  }

  private attempt(script: string, request: HarnessRequest): RawOutcome {
    this.meter.fuel.value = MAX_FUEL + FUEL_PER_EXTRA_STATEMENT * (request.maxStatements - MAX_STATEMENTS);
    this.words[this.lineCell / 4] = 0;
    try {
      return this.runHarness(script, request);
    } catch {
      // With fuel left, the host's stack has overflowed. Browsers report that with different error types.
      const kind = this.isOutOfMemory ? 'memory' : this.meter.fuel.value < 0 ? 'work' : 'stack';
      const line = this.words[this.lineCell / 4]!;
      this.reset();
      return { kind, line };
    }
  }

  private runHarness(script: string, request: HarnessRequest): RawOutcome {
    const { quickJs, context } = this;
    const program = this.programs.get(script) ?? this.evaluate(script, SOURCE_FILE_NAME);
    const syntaxError = this.takeException(program);
    if (syntaxError !== null) {
      this.reset();
      return syntaxError;
    }
    this.programs.set(script, program);
    const json = this.withCString(JSON.stringify(request), (text) => quickJs.QTS_NewString(context, text));
    const result = this.call(this.harness, [program, json]);
    const outcome = this.takeException(result) ?? (this.takeJson(quickJs.QTS_GetString(context, result)) as RawOutcome);
    for (const value of [json, result]) quickJs.QTS_FreeValuePointer(context, value);
    return outcome;
  }

  private reset(): void {
    this.words.set(this.snapshot.words);
    this.words.fill(0, this.snapshot.words.length);
    this.meter.stackPointer.value = this.snapshot.stackPointer;
    this.programs.clear();
    this.isOutOfMemory = false;
  }

  private evaluate(script: string, fileName: string): Pointer {
    return this.withCString(script, (text, length) => this.quickJs.QTS_Eval(this.context, text, length, fileName, 0, 0));
  }

  private call(callee: Pointer, args: readonly Pointer[]): Pointer {
    const list = this.module._malloc(4 * args.length);
    this.words.set(args, list / 4);
    const result = this.quickJs.QTS_Call(this.context, callee, this.quickJs.QTS_GetUndefined(), args.length, list);
    this.module._free(list);
    return result;
  }

  private takeException(result: Pointer): RawException | null {
    const error = this.quickJs.QTS_ResolveException(this.context, result);
    if (error === 0) return null;
    const { name, message, stack } = this.takeJson(this.quickJs.QTS_Dump(this.context, error)) as Partial<RawException>;
    this.quickJs.QTS_FreeValuePointer(this.context, error);
    return { kind: 'exception', name: String(name), message: String(message), stack: String(stack), line: 0 };
  }

  private withCString(text: string, call: (pointer: Pointer, length: number) => Pointer): Pointer {
    const bytes = ENCODER.encode(`${text}\0`);
    const pointer = this.module._malloc(bytes.length);
    this.module.HEAPU8.set(bytes, pointer);
    const result = call(pointer, bytes.length - 1);
    this.module._free(pointer);
    return result;
  }

  /** Parses and frees a string that QuickJS has allocated. */
  private takeJson(pointer: Pointer): unknown {
    const heap = this.module.HEAPU8;
    const text = DECODER.decode(heap.subarray(pointer, heap.indexOf(0, pointer)));
    this.quickJs.QTS_FreeCString(this.context, pointer);
    return JSON.parse(text);
  }
}

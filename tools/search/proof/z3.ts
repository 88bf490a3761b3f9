// Runs SMT-LIB scripts in the WebAssembly build of z3.
import { init, type Z3_context } from 'z3-solver';

/** z3 answers unknown after this much work. Unlike a timeout, the limit gives the same result on every machine. */
const RESOURCE_LIMIT = 2_000_000;

interface EmscriptenModule {
  ccall(name: string, resultType: 'string', argumentTypes: readonly ['number', 'string'], args: readonly [Z3_context, string]): string;
}

/** Returns a function that runs a script and gives z3's output: sat, unsat, unknown, or error messages. */
export async function loadZ3(): Promise<(script: string) => string> {
  const api = await init();
  const module = api.em as EmscriptenModule;
  return (script) => {
    const config = api.Z3.mk_config();
    const context = api.Z3.mk_context(config);
    api.Z3.del_config(config);
    try {
      // Z3.eval_smtlib2_string would start a worker thread, which loads z3 again and keeps the process alive.
      const limited = `(set-option :rlimit ${RESOURCE_LIMIT})\n${script}`;
      return module.ccall('Z3_eval_smtlib2_string', 'string', ['number', 'string'], [context, limited]).trim();
    } finally {
      api.Z3.del_context(context);
    }
  };
}

import { legible } from '../core/trace/legible.ts';
import { isRefused } from '../runtime/host/refused.ts';
import { tracesOf } from '../runtime/traces/traces-of.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { sourceOf } from './files.ts';
import { print } from './output.ts';
import { paced } from './pace.ts';
import { sourceWithEngine } from './scenario-source.ts';
import { done, written } from './working.ts';

/** `synod verify`: replays traces and compares digests. A mismatched or unreadable trace does not stop the rest. */
export async function verifyCommand({ files, progress }: Options): Promise<Exit> {
  let exit: Exit = EXIT.done;
  for (const name of files) {
    try {
      const source = sourceOf(name);
      const traces = await tracesOf(source);
      const { equal, says } = await paced(name, progress, (pace) => done(traces.verify(source), pace));
      print(legible(`${name}: ${says}`));
      if (!equal && exit === EXIT.done) exit = EXIT.found;
    } catch (error) {
      if (!isRefused(error)) throw error;
      print(error.message.startsWith(name) ? error.message : `${name}: ${error.message}`);
      exit = EXIT.refused;
    }
  }
  return exit;
}

/** `synod show`: prints a summary of a branch, or a description of every event. */
export async function showCommand({ files, events, branch, out, progress }: Options): Promise<Exit> {
  const source = await sourceWithEngine(files[0]!, branch);
  const traces = await tracesOf(source);
  const shown = await paced('show', progress, (pace) => written(out, traces.show(source, { events }), pace));
  return shown?.sound === false ? EXIT.found : EXIT.done;
}

import type { Source, Traces, Walker } from '../engines/engine.ts';
import { engineOf } from '../engines/engine-of.ts';
import { engineFor, loadEngine } from '../engines/load.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { todaysFrame } from '../host/earlier-names.ts';
import { traces } from './today.ts';
import { writeBy } from './write-earlier.ts';

/**
 * Returns the trace operations of the engine that a source needs. A trace names its own engine. For a scenario, pass the `engine` that
 * `chooseEngine` returned.
 */
export async function tracesOf({ text, engine = engineOf(text) }: Pick<Source, 'text'> & { readonly engine?: number }): Promise<Traces> {
  const version = engineFor(engine);
  if (version === ENGINE_VERSION) return traces;
  const { traces: earlier } = await loadEngine(version);
  return { ...earlier, write: writeBy(earlier), walk: (source) => withTodaysFrames(earlier.walk(source)) };
}

function withTodaysFrames(walker: Walker): Walker {
  const [frame, fork] = [walker.frame.bind(walker), walker.fork.bind(walker)];
  return Object.assign(walker, { frame: () => todaysFrame(frame()), fork: () => withTodaysFrames(fork()) });
}

// `synod move`: migrates a trace from a legacy engine to the current one and reports the differences.
import { legible } from '../core/trace/legible.ts';
import { move } from '../runtime/traces/move.ts';
import { tracesOf } from '../runtime/traces/traces-of.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { sourceOf } from './files.ts';
import { say, writeTexts } from './output.ts';
import { paced } from './pace.ts';
import { done } from './working.ts';

export async function moveCommand({ files, out, progress }: Options): Promise<Exit> {
  const source = sourceOf(files[0]!);
  const traces = await tracesOf(source);
  const { says } = await paced('move', progress, async (pace) => {
    const moved = await done(move(source, traces), pace);
    await writeTexts(out, [moved.text], pace);
    return moved;
  });
  say(legible(`${source.name}: ${says}`));
  return EXIT.done;
}

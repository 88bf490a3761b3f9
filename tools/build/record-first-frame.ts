// Starts the engine as a first visit does, and returns its first frame that has the complete list of steps.
import '../../src/protocols/register/default-protocol.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { GUIDED_SCENARIO } from '../../src/core/scenario/first-visit-scenarios.ts';
import type { Frame } from '../../src/core/view/frame.ts';
import { makeHost } from '../../src/runtime/host/host.ts';
import type { CompiledStory, EngineRequestMessage } from '../../src/runtime/host/protocol.ts';
import { openInMemoryRunLibrary } from '../../src/runtime/storage/ephemeral-library.ts';
import { compileStory } from './compile-story.ts';

/** The build puts both values into the HTML. */
export async function recordFirstVisit(): Promise<{ readonly compiled: CompiledStory; readonly frame: Frame }> {
  const compiled = compileStory(GUIDED_SCENARIO.text);
  return { compiled, frame: await recordFirstFrame(compiled) };
}

function recordFirstFrame(compiled: CompiledStory): Promise<Frame> {
  return new Promise((resolve, reject) => {
    const host = makeHost({
      openLibrary: openInMemoryRunLibrary,
      post: (message) => {
        if (message.type === 'reply' && !message.ok) reject(new Error(`The first frame was not recorded. ${message.error}`));
        if (message.type !== 'frame') return;
        const { board } = message.frame;
        if (board === undefined || board.isPartial === true) setImmediate(() => send({ id: 3, type: 'painted' }));
        else resolve(message.frame);
      },
      now: () => performance.now(),
      sleep,
      failed: reject,
    });
    const send = (request: EngineRequestMessage): void => host.receive(request);
    send({ id: 1, type: 'start', fallback: { title: GUIDED_SCENARIO.title, scenario: GUIDED_SCENARIO.text, compiled } });
    send({ id: 2, type: 'board', view: 'both', slots: [] });
  });
}

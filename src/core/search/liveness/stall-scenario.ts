import type { Result } from '../../../base/result.ts';
import { insertEngineDirective } from '../../scenario/engine-line.ts';
import { printRunHeader } from '../../scenario/print-directive.ts';
import { ScenarioTranscriber } from '../../scenario/scenario-transcriber.ts';
import { tryParse } from '../../syntax/token-reader.ts';
import type { FuzzSeedOutcome } from '../run-seed.ts';

/** Writes a stalled or illegal run as a scenario that ends where the run does, and shows the nodes and clients. */
export function stalledRunToScenario({ seed, kind, header, journal, events, why }: FuzzSeedOutcome): Result<string> {
  return tryParse('The run', () => {
    const run = new ScenarioTranscriber(header);
    for (const entry of journal) {
      run.to(entry.event);
      run.input(entry);
    }
    run.to(events);
    const lines = [
      `title Seed ${seed} ${kind === 'illegal' ? 'has an illegal action' : 'stalls'}`,
      `about ${kind === 'illegal' ? 'No invariant fails, but' : 'The cluster stalls:'} ${why}.`,
      '',
      ...printRunHeader(header),
      'trace none',
      '',
      ...run.take(),
    ];
    return insertEngineDirective([...lines, 'show nodes', 'show clients', ''].join('\n'), header.config.engine);
  });
}

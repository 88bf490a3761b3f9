import type { Result } from '../../../base/result.ts';
import { insertEngineDirective } from '../../scenario/engine-line.ts';
import { printRunHeader } from '../../scenario/print-directive.ts';
import { ScenarioTranscriber } from '../../scenario/scenario-transcriber.ts';
import { tryParse } from '../../syntax/token-reader.ts';
import type { FuzzSeedOutcome } from '../run-seed.ts';

/** Writes a stalled run as a scenario that ends at the missed deadline and shows the nodes and clients. */
export function stalledRunToScenario({ seed, header, journal, events, why }: FuzzSeedOutcome): Result<string> {
  return tryParse('The run', () => {
    const run = new ScenarioTranscriber(header);
    for (const entry of journal) {
      run.to(entry.event);
      run.input(entry);
    }
    run.to(events);
    const lines = [
      `title Seed ${seed} stalls`,
      `about The cluster stalls: ${why}.`,
      '',
      ...printRunHeader(header),
      'trace none',
      '',
      ...run.take(),
    ];
    return insertEngineDirective([...lines, 'show nodes', 'show clients', ''].join('\n'), header.config.engine);
  });
}

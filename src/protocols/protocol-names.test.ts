import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SRC = fileURLToPath(new URL('../', import.meta.url));
/**
 * Paths that may mention a specific protocol: the protocols and their old runs, the default, tests, protocol-specific features, the table of the stories'
 * clusters, and the specifications and checkers of event lines, which must not use the engine.
 */
const MAY_NAME_A_PROTOCOL =
  /^(protocols|old-runs|addons.(classroom.(practice|exam.model)|experiments.compare|verification.model.(paxos|raft|specification))|cli.check.events|core.sim.protocol.protocol-registry|core.trace.story-start)\b|\.test\.|testing/;

it('shared code asks for capabilities and does not compare protocol names', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter(
    (path) => /\.tsx?$/.test(path) && !MAY_NAME_A_PROTOCOL.test(path),
  );
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((path) => /'multi-paxos'|protocol(:| [!=]==) 'raft'/.test(readFileSync(SRC + path, 'utf8')))).toEqual([]);
});

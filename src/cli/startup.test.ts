import { expect, it, vi } from 'vitest';
import { COMMAND_NAMES, EXIT_CODES } from './commands.ts';

it('prints the version and every help without loading the engine', async () => {
  vi.resetModules();
  const loadEngine = vi.fn(() => ({}));
  for (const module of ['../core/sim/world.ts', '../protocols/paxos/algorithm/step.ts']) vi.doMock(module, loadEngine);
  const { runCli } = await import('./testing.ts');
  for (const args of [['--version'], ['--help'], ...COMMAND_NAMES.map((name) => [name, '--help'])])
    expect(await runCli(args)).toMatchObject({ code: EXIT_CODES.success, err: '' });
  expect(loadEngine).not.toHaveBeenCalled();
  await runCli(['run', 'world:calm']);
  expect(loadEngine).toHaveBeenCalled();
});

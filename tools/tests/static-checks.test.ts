// Some checks import configuration files, and they run on machines that have no browser.
import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { expect, it } from 'vitest';
import { setUpTempFolder } from '../../src/cli/testing.ts';

const { folder, at } = setUpTempFolder();

it('the static checks pass with no browser in reach', { tags: ['soak'] }, () => {
  for (const program of ['node', 'npm', 'sh'])
    symlinkSync(execFileSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).trim(), at(program));
  const options = { env: { PATH: folder, HOME: folder, SYNOD_BROWSER: at('no-browser') }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync('npm run -s typecheck && npm run -s format -- --check && npm run -s lint', {
    ...options,
    shell: true,
  });
  expect(status, stdout + stderr).toBe(0);
});

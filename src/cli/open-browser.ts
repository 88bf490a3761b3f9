// Opens an address in the person's browser, as each system does it; where there is none, somebody is told.
import { spawn } from 'node:child_process';

/** In ms. Some openers end with the browser, long after. */
const AT_ONCE = 10_000;

export function openBrowser(address: string, failed: () => void): void {
  const command = opener(address);
  if (command === null) return failed();
  const [program, ...args] = command;
  const child = spawn(program, args, { stdio: 'ignore', detached: true });
  const asked = performance.now();
  child.once('error', failed).once('exit', (code) => {
    if (code !== 0 && performance.now() - asked < AT_ONCE) failed();
  });
  child.unref();
}

/** Null: nobody sits before this machine. */
function opener(address: string): readonly [string, ...string[]] | null {
  const { platform, env } = process;
  if (platform === 'darwin') return ['open', address];
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler', address];
  if (env['WSL_DISTRO_NAME'] !== undefined) return ['rundll32.exe', 'url.dll,FileProtocolHandler', address];
  // Without a desktop xdg-open would take a browser for the terminal.
  return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? ['xdg-open', address] : null;
}

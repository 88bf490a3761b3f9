import { spawn } from 'node:child_process';

/** Only an error exit within this time counts as a failed launch, because some launchers run until the browser closes. */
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

/** Returns the platform's command for opening a URL, or null on a headless machine. */
function opener(address: string): readonly [string, ...string[]] | null {
  const { platform, env } = process;
  if (platform === 'darwin') return ['open', address];
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler', address];
  if (env['WSL_DISTRO_NAME'] !== undefined) return ['rundll32.exe', 'url.dll,FileProtocolHandler', address];
  // Without a desktop, xdg-open would start a text-mode browser.
  return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? ['xdg-open', address] : null;
}

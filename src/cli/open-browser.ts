import { spawn } from 'node:child_process';

/** Launching the browser fails only if the command exits with an error within this time. Some run until the browser closes. */
const LAUNCH_TIMEOUT_MS = 10_000;

export function openBrowser(url: string, onFailure: () => void): void {
  const command = launcherCommand(url);
  if (command === null) return onFailure();
  const [program, ...args] = command;
  const child = spawn(program, args, { stdio: 'ignore', detached: true });
  const startedAt = performance.now();
  child.once('error', onFailure).once('exit', (code) => {
    if (code !== 0 && performance.now() - startedAt < LAUNCH_TIMEOUT_MS) onFailure();
  });
  child.unref();
}

/** Returns the platform's command for opening a URL, or null on a headless machine. */
function launcherCommand(url: string): readonly [string, ...string[]] | null {
  const { platform, env } = process;
  if (platform === 'darwin') return ['open', url];
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler', url];
  if (env['WSL_DISTRO_NAME'] !== undefined) return ['rundll32.exe', 'url.dll,FileProtocolHandler', url];
  // Without a desktop, xdg-open would start a text-mode browser.
  return env['DISPLAY'] || env['WAYLAND_DISPLAY'] ? ['xdg-open', url] : null;
}

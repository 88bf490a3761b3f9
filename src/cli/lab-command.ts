// `synod lab`: serves the built app locally and opens it in the browser. Runs until Ctrl-C.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { serveFolder } from './static-server.ts';
import { resolveDistFile } from './built-page.ts';
import { formatBusyPortWarning } from './busy-port.ts';
import { DEFAULT_PORT, EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { hasErrorCode, printStdout, printStderr } from './output.ts';

/** Launching the browser fails only if the command exits with an error within this time. Some run until the browser closes. */
const LAUNCH_TIMEOUT_MS = 10_000;

function openBrowser(url: string, onFailure: () => void): void {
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

const HOST = '127.0.0.1';

export async function labCommand({ port, noOpen, site }: CommandOptions<'lab'>): Promise<ExitCode> {
  if (site !== null && !existsSync(join(site, 'index.html')))
    throw new UserFacingError(`${site} has no index.html; expected a folder that the command site has written.`);
  const server = serveFolder(site ?? dirname(resolveDistFile('index.html')));
  await listen(server, port);
  const url = `http://${HOST}:${(server.address() as AddressInfo).port}/`;
  printStdout(`Synod is at ${url}\nPress Ctrl-C to stop.`);
  if (!noOpen) openBrowser(url, () => printStderr(`Synod could not start a browser. Open ${url} yourself.`));
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  server.close();
  server.closeAllConnections();
  return EXIT_CODES.success;
}

// Browser storage is per origin, including the port, so prefer the same port every time.
async function listen(server: Server, port: number | null): Promise<void> {
  try {
    await listenOn(server, port ?? DEFAULT_PORT);
  } catch (error) {
    const isTaken = hasErrorCode(error, 'EADDRINUSE');
    if (port !== null || !isTaken)
      throw new UserFacingError(`Port ${port ?? DEFAULT_PORT} cannot be used: ${isTaken ? 'another program is using it' : String(error)}.`);
    await listenOn(server, 0);
    printStderr(formatBusyPortWarning(DEFAULT_PORT));
  }
}

async function listenOn(server: Server, port: number): Promise<void> {
  server.listen(port, HOST);
  await once(server, 'listening'); // Rejects if the server emits an error.
}

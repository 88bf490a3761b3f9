// `synod lab`: serves the built app locally and opens it in the browser. Runs until Ctrl-C.
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { serveFolder } from './static-server.mjs';
import { resolveDistFile } from './built-page.ts';
import { EXIT_CODES, type ExitCode, type CliOptions } from './command-line.ts';
import { DEFAULT_WEB_APP_PORT } from './help.ts';
import { openBrowser } from './open-browser.ts';
import { hasErrorCode, printStdout, printStderr } from './output.ts';

const HOST = '127.0.0.1';

export async function runServeAppSubcommand({ port, browser }: CliOptions): Promise<ExitCode> {
  const server = serveFolder(dirname(resolveDistFile('index.html')));
  await listen(server, port);
  const url = `http://${HOST}:${(server.address() as AddressInfo).port}/`;
  printStdout(`Synod is at ${url}\nCtrl-C ends it.`);
  if (browser) openBrowser(url, () => printStderr(`No browser could be opened from here. Open ${url} in one.`));
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  server.close();
  server.closeAllConnections();
  return EXIT_CODES.done;
}

// Browser storage is per origin, including the port, so prefer the same port every time.
async function listen(server: Server, port: number | null): Promise<void> {
  try {
    await listenOn(server, port ?? DEFAULT_WEB_APP_PORT);
  } catch (error) {
    const isTaken = hasErrorCode(error, 'EADDRINUSE');
    if (port !== null || !isTaken)
      throw new UserFacingError(
        `Port ${port ?? DEFAULT_WEB_APP_PORT} cannot be used: ${isTaken ? 'another program has it' : String(error)}.`,
      );
    await listenOn(server, 0);
    printStderr(
      `Port ${DEFAULT_WEB_APP_PORT} is taken, perhaps by another Synod. This one has an address of its own, and does not see the runs kept at the other.`,
    );
  }
}

async function listenOn(server: Server, port: number): Promise<void> {
  server.listen(port, HOST);
  await once(server, 'listening'); // Rejects if the server emits an error.
}

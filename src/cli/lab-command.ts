// `synod lab`: serves the built app locally and opens it in the browser. Runs until Ctrl-C.
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname } from 'node:path';
import { Refused } from '../runtime/host/refused.ts';
import { serveFolder } from './static-server.mjs';
import { builtFile } from './built-page.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { LAB_PORT } from './help.ts';
import { openBrowser } from './open-browser.ts';
import { isOf, print, say } from './output.ts';

const HOST = '127.0.0.1';

export async function labCommand({ port, browser }: Options): Promise<Exit> {
  const server = serveFolder(dirname(builtFile('index.html')));
  await listen(server, port);
  const address = `http://${HOST}:${(server.address() as AddressInfo).port}/`;
  print(`Synod is at ${address}\nCtrl-C ends it.`);
  if (browser) openBrowser(address, () => say(`No browser could be opened from here. Open ${address} in one.`));
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  server.close();
  server.closeAllConnections();
  return EXIT.done;
}

// Browser storage is per origin, including the port, so prefer the same port every time.
async function listen(server: Server, port: number | null): Promise<void> {
  try {
    await listenOn(server, port ?? LAB_PORT);
  } catch (error) {
    if (port !== null || !isOf(error, 'EADDRINUSE'))
      throw new Refused(
        `Port ${port ?? LAB_PORT} cannot be used: ${isOf(error, 'EADDRINUSE') ? 'another program has it' : String(error)}.`,
      );
    await listenOn(server, 0);
    say(
      `Port ${LAB_PORT} is taken, perhaps by another Synod. This one has an address of its own, and does not see the runs kept at the other.`,
    );
  }
}

async function listenOn(server: Server, port: number): Promise<void> {
  server.listen(port, HOST);
  await once(server, 'listening'); // Rejects if the server emits an error.
}

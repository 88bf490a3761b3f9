// Starts Firefox and WebKit for Selenium. WebKit uses its own driver; Firefox needs none, because it supports WebDriver BiDi directly.
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Builder, Session, WebDriver } from 'selenium-webdriver';
import Bidi from 'selenium-webdriver/bidi/index.js';
import { Name, type Command } from 'selenium-webdriver/lib/command.js';
import { waitForServer } from 'selenium-webdriver/http/util.js';
import { findFreePort } from 'selenium-webdriver/net/portprober.js';
import { findOther } from '../tools/other-programs.mjs';
import { STEP_MILLIS } from './playwright-config.ts';

export interface OtherBrowser {
  readonly driver: WebDriver;
  /** Stops the browser and every process started for it. */
  end(): Promise<void>;
}

/** Starts the browser with empty storage. */
export const startOther = (name: string): Promise<OtherBrowser> => (name === 'firefox' ? startFirefox() : startWebKit());

/** Spawns the command in its own process group, so that `end` can kill all its children. */
function start(command: string, args: readonly string[], env = {}): { readonly child: ChildProcess; end(): Promise<void> } {
  const child = spawn(command, args, { detached: true, stdio: ['ignore', 'ignore', 'pipe'], env: { ...process.env, ...env } });
  // Drain stderr, or the process blocks when the pipe fills.
  child.stderr.resume();
  const gone = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  return {
    child,
    end: async () => {
      if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid!, 'SIGKILL');
      await gone;
    },
  };
}

async function startWebKit(): Promise<OtherBrowser> {
  const port = await findFreePort();
  // WebKit needs a display.
  const screen = ['-a', '-s', '-screen 0 1400x1000x24'];
  // Without a GPU, WebKit renders three times as fast with compositing disabled.
  const { end } = start('xvfb-run', [...screen, findOther('webkit')!, `--port=${port}`], { WEBKIT_DISABLE_COMPOSITING_MODE: '1' });
  const address = `http://127.0.0.1:${port}`;
  await waitForServer(address, STEP_MILLIS);
  const driver = await new Builder().usingServer(address).forBrowser('MiniBrowser').build();
  await driver.manage().window().setRect({ width: 1280, height: 840 });
  return { driver, end };
}

async function startFirefox(): Promise<OtherBrowser> {
  const profile = await mkdtemp(join(tmpdir(), 'synod-firefox-'));
  const options = ['--headless', '--no-remote', '--profile', profile, '--width=1280', '--height=800', '--remote-debugging-port=0'];
  const { child, end } = start(findOther('firefox')!, options);
  const bidi = new Bidi(`${await spoken(child, /WebDriver BiDi listening on (ws:\S+)/)}/session`);
  const ask = async (method: string, params: object): Promise<Answer> => {
    const { result, message } = (await bidi.send({ method, params })) as { result?: Answer; message?: string };
    if (result === undefined) throw new Error(`${method}: ${message}`);
    return result;
  };
  const { sessionId, capabilities } = await ask('session.new', { capabilities: {} });
  const { contexts } = await ask('browsingContext.getTree', {});
  const { context } = contexts![0]!;
  const driver = new WebDriver(new Session(sessionId!, capabilities!), { execute: (command) => carryOut(command, context, ask) });
  return {
    driver,
    end: async () => {
      await end();
      await rm(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

/** The fields of BiDi results that this file reads. */
interface Answer {
  readonly sessionId?: string;
  readonly capabilities?: object;
  readonly contexts?: readonly { readonly context: string }[];
  readonly data?: string;
  readonly result?: { readonly value?: unknown };
  readonly exceptionDetails?: { readonly text: string };
}

/** Translates the Selenium commands that the tests use into BiDi. Navigation does not wait for the page to load; callers must. */
async function carryOut(command: Command, context: string, ask: (method: string, params: object) => Promise<Answer>): Promise<unknown> {
  const given = command.getParameters();
  switch (command.getName()) {
    case Name.GET:
      return ask('browsingContext.navigate', { context, url: given['url'], wait: 'none' });
    case Name.REFRESH:
      return ask('browsingContext.reload', { context, wait: 'none' });
    case Name.GO_BACK:
      return ask('browsingContext.traverseHistory', { context, delta: -1 });
    case Name.ACTIONS:
      return ask('input.performActions', { context, actions: given['actions'] });
    case Name.SCREENSHOT:
      return (await ask('browsingContext.captureScreenshot', { context })).data;
    case Name.EXECUTE_SCRIPT: {
      const functionDeclaration = `function () { ${given['script'] as string} }`;
      const answer = await ask('script.callFunction', { functionDeclaration, awaitPromise: true, target: { context } });
      if (answer.exceptionDetails !== undefined) throw new Error(answer.exceptionDetails.text);
      return answer.result?.value;
    }
    default:
      throw new Error(`Firefox is not told how to do ${command.getName()}.`);
  }
}

/** Resolves with the first capture group once the process's stderr matches `pattern`. */
function spoken(child: ChildProcess, pattern: RegExp): Promise<string> {
  let text = '';
  return new Promise((resolve, reject) => {
    child.stderr!.on('data', (words) => {
      text += String(words);
      const found = pattern.exec(text);
      if (found !== null) resolve(found[1]!);
    });
    child.once('exit', () => reject(new Error(`It ended before it could be driven: ${text}`)));
  });
}

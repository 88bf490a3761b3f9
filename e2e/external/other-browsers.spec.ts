// Core end-to-end tests for Firefox and WebKit. Rarely used and browser-independent features are tested only in Chromium.
import '../../src/protocols/register/all.ts';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { Key } from 'selenium-webdriver';
import { formatDigest } from '../../src/base/digest.ts';
import { Moment } from '../../src/core/history/moment.ts';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { STORAGE_CONTRACT_CASES } from '../../src/runtime/storage/testing/contract.ts';
import { serveFolder } from '../../src/cli/static-server.ts';
import { dropFiles } from '../support/drop-files.ts';
import { HEALTHY_SCENARIO } from '../support/lab.ts';
import { startSeleniumBrowser, type SeleniumBrowser } from './other-browsers.ts';
import { APP_BASE_PATH, DEV_PORT } from '../playwright-config.ts';
import type {} from '../storage/storage-contract.ts';
import { pollIgnoringErrors, SeleniumPage } from './selenium-page.ts';
import { recordRunWithCode } from '../support/run-with-code.ts';
import { makeBackup } from '../support/sample-backup.ts';

const test = base.extend<{ visit: SeleniumPage }, { other: SeleniumBrowser }>({
  other: [
    async ({ browserName: _ }, use, { project }) => {
      const other = await startSeleniumBrowser(project.name);
      await use(other);
      await other.end();
    },
    { scope: 'worker' },
  ],
  // The tests share a browser, so each gets its own port to isolate its storage.
  visit: async ({ other }, use) => {
    const server = serveFolder(fileURLToPath(new URL('../../dist', import.meta.url)), APP_BASE_PATH).listen(0, '127.0.0.1');
    await once(server, 'listening');
    await use(new SeleniumPage(other.driver, `http://127.0.0.1:${(server.address() as AddressInfo).port}${APP_BASE_PATH}`));
    // Leave the server open so that its port is not reused.
    server.unref();
  },
});

test('Next steps through the failover in the guided view', async ({ visit }) => {
  await visit.open('#world=failover');
  for (const headline of ['now chosen', 'times out', 'sends Prepare', 'becomes the leader', 'adopts', 'fills that gap']) {
    await visit.click('.step-buttons [data-look="primary"]');
    await pollIgnoringErrors(() => visit.text('[aria-label="Explanation"]')).toContain(headline);
  }
  await pollIgnoringErrors(() => visit.text('.board-picture')).toContain('no-op');
});

test('the cluster runs, with the same digest as in Node', async ({ visit }) => {
  await visit.openPanels('#world=story&event=0');
  await visit.click('.step-play');
  const time = (): Promise<number> => visit.evaluate(() => window.synod.time());
  const first = await time();
  await pollIgnoringErrors(time).toBeGreaterThan(first);
  await pollIgnoringErrors(() => visit.evaluate(() => window.synod.run()?.storage.kind)).toBe('indexeddb');
  await visit.openCalmScenario();
  const opened = loadAndSetUpScenario(HEALTHY_SCENARIO);
  if (!opened.ok) throw new Error(opened.error);
  const { event, digest } = await visit.digest();
  const moment = Moment.first(opened.value.header);
  while (moment.event < event) moment.step(opened.value.journal);
  expect(digest).toBe(formatDigest(moment.world.digest()));
});

test('stepping, stepping back, scrubbing and crashing the leader', async ({ visit }) => {
  await visit.openPanels();
  await visit.openCalmScenario();
  const tip = await visit.digest();
  await visit.click('[aria-label="Step one event"]');
  await pollIgnoringErrors(async () => (await visit.digest()).event).toBe(tip.event + 1);
  const next = await visit.digest();
  await visit.expectState(next);
  await visit.press(Key['ARROW_LEFT']!);
  await visit.expectState(tip);
  await visit.drag('.track', 0.8, 0.3);
  const playheadPosition = (): Promise<number> =>
    visit.evaluate(() => {
      const [track, knob] = ['.track', '.track-head'].map((part) => document.querySelector(part)!.getBoundingClientRect());
      return (knob!.x - track!.x) / track!.width;
    });
  await pollIgnoringErrors(playheadPosition).toBeCloseTo(0.3, 1);
  await visit.press(Key['END']!);
  await visit.expectState(next);
  await visit.crashLeader();
  await visit.evaluate(() => window.synod.runUntil('leader n2 or leader n3'));
  await pollIgnoringErrors(() => visit.text('.cluster-panel .kit-panel-note')).toMatch(/^n[23] leads/);
});

test('a lesson highlights a node, asks a question and advances', async ({ visit }) => {
  await visit.openPanels('#lesson=majority');
  await pollIgnoringErrors(() => visit.text('.answers')).toContain('Now');
  await pollIgnoringErrors(() => visit.evaluate(() => document.querySelectorAll('[data-card]').length)).toBe(3);
  const countHalos = (): Promise<number> =>
    visit.evaluate(() => document.querySelectorAll('.cluster-panel svg [opacity="0.5"][fill="none"]').length);
  await pollIgnoringErrors(countHalos).toBe(1);
  // The lesson text must not scroll horizontally, and the caption must be vertically centered.
  const misalignmentPx = (): Promise<number> =>
    visit.evaluate(() => {
      const text = document.querySelector('.lesson-body')!;
      const [strip, words] = ['.now', '.now-sentence > span'].map((part) => document.querySelector(part)!.getBoundingClientRect());
      const slides = getComputedStyle(text).overflowX === 'hidden' ? 0 : text.scrollWidth - text.clientWidth;
      return Math.max(slides, Math.abs(strip!.top + strip!.bottom - words!.top - words!.bottom) / 2);
    });
  await pollIgnoringErrors(misalignmentPx).toBeLessThan(2);
  await visit.click('.answer');
  await pollIgnoringErrors(async () => {
    await visit.evaluate(() => document.querySelector<HTMLElement>('.shell:has([data-phase="running"]) .step-next')?.click());
    return visit.text('#lesson-title');
  }).toBe('Two of three are enough');
});

test('a run is saved, exported and reopened from its file', async ({ visit }) => {
  await visit.openPanels();
  await visit.openCalmScenario();
  const saved = await visit.digest();
  // Capture downloads by intercepting `URL.createObjectURL`.
  await visit.evaluate(() => {
    const given: Blob[] = [];
    const make = URL.createObjectURL.bind(URL);
    URL.createObjectURL = (file: Blob) => {
      given.push(file);
      return make(file);
    };
    Object.assign(window, { given });
  });
  const given = (): Promise<string> => visit.evaluate(async () => (window as unknown as { given: Blob[] }).given.at(-1)?.text() ?? '');
  await visit.press('s');
  await pollIgnoringErrors(given).toContain('"type":"digest"');
  const file = await given();
  await visit.press('s', true);
  await visit.click('.export-format[value="slides"]');
  // The dialog's first list is Content, and its second option is the current moment.
  await visit.click('[role="dialog"] [role="combobox"]');
  await visit.click('[role="option"]:nth-child(2)');
  await visit.click('.kit-dialog-foot [data-look="primary"]');
  await pollIgnoringErrors(given).toMatch(/^<svg/);
  await visit.press(Key['ESCAPE']!);
  await pollIgnoringErrors(() => visit.text('.kit-dialog-foot')).toBeNull();
  await visit.evaluate(() => window.synod.runUntil('acknowledged 9'));
  await dropFiles(visit, [['mine.synod.json', file]]);
  await visit.expectState(saved);
});

test('the run is unchanged after a reload', async ({ visit }) => {
  await visit.openPanels();
  await visit.openCalmScenario();
  await visit.crashLeader();
  await visit.evaluate(() => window.synod.runUntil('leader n2 or leader n3'));
  const lastState = await visit.digest();
  await visit.expectState(lastState);
  await visit.reload();
  await visit.expectState(lastState);
});

test('a restore that a reload interrupts is completed', async ({ visit }) => {
  await visit.open();
  await visit.evaluate(() => {
    // The page reloads when the restore writes its lessons. WebKit then cancels the download of the worker that writes the runs.
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, ...args) {
      if ((args[0] as { key?: string }).key?.startsWith('lesson/') === true) location.reload();
      return put.apply(this, args);
    };
  });
  await dropFiles(visit, [['backup.json', makeBackup()]]);
  await pollIgnoringErrors(() => visit.text('header')).toMatch(/The backup was restored\s*Synod has continued the interrupted restore/);
});

test('a run with rule code opens from a link with the same digest as in Node, and survives a reload', async ({ visit }) => {
  const { fragment, end } = await recordRunWithCode();
  await visit.openPanels(fragment);
  await pollIgnoringErrors(() => visit.digest()).toMatchObject(end);
  await visit.reload();
  await pollIgnoringErrors(() => visit.digest()).toMatchObject(end);
});

test('the run can continue after leaving and returning by the Back button or the URL', async ({ visit }) => {
  await visit.openPanels();
  await visit.openCalmScenario();
  for (const comeBack of [() => visit.back(), () => visit.open()]) {
    const lastState = await visit.digest();
    await visit.leave();
    await comeBack();
    await visit.expectState(lastState);
    await visit.click('[aria-label="Step one event"]');
    await pollIgnoringErrors(async () => (await visit.digest()).event).toBe(lastState.event + 1);
    await visit.expectState(await visit.digest());
  }
});

test('the storage contract holds', async ({ visit }, info) => {
  await visit.goTo(`http://127.0.0.1:${DEV_PORT}/e2e/storage/storage-contract.html`);
  await pollIgnoringErrors(() => visit.evaluate(() => window.storageContract !== undefined)).toBe(true);
  const { cases } = await visit.evaluate(() => window.storageContract!);
  // WebKit's driver uses private windows, which have IndexedDB but no file system API, so skip the file-based backup cases.
  const applicable = info.project.name === 'webkit' ? cases.slice(0, STORAGE_CONTRACT_CASES.length) : cases;
  expect(applicable.filter((c) => c.error !== null)).toEqual([]);
});

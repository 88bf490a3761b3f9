import * as v from 'valibot';
import { beforeEach, expect, it, vi } from 'vitest';
import { createStore, type StoreApi } from 'zustand';
import { listDrafts, persistDraft, restoreDrafts } from './form-drafts.ts';
import { openNewTab, resetBrowserProfile } from './storage-testing.ts';

function loadPage(): StoreApi<{ text: string; error: string }> {
  vi.stubGlobal('window', new EventTarget());
  const store = createStore(() => ({ text: '', error: '' }));
  persistDraft('test', store, v.object({ text: v.string() }), ({ text }) => (text === '' ? null : { text }));
  return store;
}

const asksBeforeLeaving = (): boolean => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

beforeEach(resetBrowserProfile);

it('restores a draft after a reload and in a new tab, until it is discarded', () => {
  loadPage().setState({ text: 'typed', error: 'not a part of the draft' });
  expect(asksBeforeLeaving()).toBe(false);
  expect(loadPage().getState()).toEqual({ text: 'typed', error: '' });
  openNewTab();
  expect(loadPage().getState().text).toBe('typed');
  loadPage().setState({ text: '' });
  expect(loadPage().getState().text).toBe('');
});

it('keeps the drafts of two tabs apart', () => {
  const firstTab = sessionStorage;
  loadPage().setState({ text: 'first' });
  openNewTab();
  loadPage().setState({ text: 'second' });
  vi.stubGlobal('sessionStorage', firstTab);
  const reloaded = loadPage();
  expect([reloaded.getState().text, asksBeforeLeaving()]).toEqual(['first', true]);
  reloaded.setState({ text: '' });
  openNewTab();
  expect(loadPage().getState().text).toBe('second');
});

it.each(['{', '7', '{"text":7}'])('ignores the stored value %s', (stored) => {
  sessionStorage.setItem('synod form test', stored);
  expect(loadPage().getState().text).toBe('');
});

it('asks before leaving while the draft is too long or the storage is blocked', () => {
  const store = loadPage();
  store.setState({ text: 'x'.repeat(300_000) });
  expect(asksBeforeLeaving()).toBe(true);
  store.setState({ text: 'short' });
  expect(asksBeforeLeaving()).toBe(false);
  vi.stubGlobal('localStorage', undefined);
  store.setState({ text: 'blocked' });
  expect(asksBeforeLeaving()).toBe(true);
  store.setState({ text: '' });
  expect(asksBeforeLeaving()).toBe(false);
});

it.each(['typed', 'x'.repeat(300_000)])('moves a draft to another browser in a backup, and overwrites none (%#)', (text) => {
  loadPage().setState({ text });
  const drafts = listDrafts();
  resetBrowserProfile();
  const store = loadPage();
  expect([restoreDrafts(drafts), store.getState().text]).toEqual([{ added: 1, skipped: 0 }, text]);
  expect(restoreDrafts(drafts)).toEqual({ added: 0, skipped: 0 });
  store.setState({ text: 'mine' });
  expect([restoreDrafts(drafts), store.getState().text]).toEqual([{ added: 0, skipped: 1 }, 'mine']);
});

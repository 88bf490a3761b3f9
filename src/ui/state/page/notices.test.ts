import { beforeEach, expect, it } from 'vitest';
import { requestOrShowError } from '../controls/actions.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { dismissLatestNotice, showNotice, sortNotices } from './notices.ts';

const show = (id: string, tone: PageNotice['tone'] = 'info'): void => showNotice({ id, tone, title: id, text: '' });
const listIds = (): string[] => sortNotices(useRunState.getState().notices).map(({ id }) => id);

beforeEach(() => useRunState.setState({ notices: [] }));

it('puts the latest notice first, and then the most serious', () => {
  show('storage-memory', 'warning');
  show('open', 'error');
  show('link', 'warning');
  show('undo');
  show('forked');
  expect(listIds()).toEqual(['forked', 'storage-memory', 'open', 'link', 'undo']);
});

it('keeps a warning of a loss among many notices, and when the others are dismissed', () => {
  show('storage-memory', 'warning');
  for (let i = 0; i < 10; i++) show(`hint ${i}`);
  expect(listIds()).toHaveLength(7);
  for (let i = 0; i < 10; i++) dismissLatestNotice();
  expect(listIds()).toEqual(['storage-memory']);
});

it('withdraws the error of a request when the same request succeeds', async () => {
  await requestOrShowError('Could not step', () => Promise.reject(new Error('No.')));
  await requestOrShowError('Could not zoom', () => Promise.resolve());
  expect(listIds()).toEqual(['refused:Could not step']);
  await requestOrShowError('Could not step', () => Promise.resolve());
  expect(listIds()).toEqual([]);
});

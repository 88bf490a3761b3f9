// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { useRunState } from '../state/engine/run-state.ts';
import { showNotice } from '../state/page/notices.ts';
import { Dialog } from './Dialog.tsx';
import { showTooltip, useTooltipStore } from './Tooltip.tsx';

afterEach(cleanup);

it('hides the tooltip of a control behind it, which would consume the first Escape', () => {
  showTooltip({ text: 'Example', keys: undefined, side: 'top', anchor: document.body });
  render(<Dialog title="Example" onClose={() => undefined} />);
  expect(useTooltipStore.getState().tip).toBeNull();
});

it('leaves its notices to the page when it closes, and passes only a warning of a loss on to a later dialog', async () => {
  const listTitles = (): string[] => screen.queryAllByRole('heading', { level: 3 }).map(({ textContent }) => textContent);
  showNotice({ id: 'assignment', title: 'Saved', text: '', showsInDialog: true });
  showNotice({ id: 'link', tone: 'error', title: 'No link', text: '', showsInDialog: true });
  showNotice({ id: 'content-storage', tone: 'error', title: 'Storage is full', text: '', showsInDialog: true });
  const first = render(<Dialog title="First" />);
  expect(listTitles()).toEqual(['Saved', 'No link', 'Storage is full']);
  first.unmount();
  showNotice({ id: 'address', tone: 'error', title: 'For the second', text: '', showsInDialog: true });
  render(<Dialog title="Second" />);
  await waitFor(() => expect(listTitles()).toEqual(['Storage is full', 'For the second']));
  expect(useRunState.getState().notices).toHaveLength(4);
});

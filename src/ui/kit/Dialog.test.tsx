// @vitest-environment happy-dom
// @module-tag slow
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Dialog } from './Dialog.tsx';
import { showTooltip, useTooltipStore } from './Tooltip.tsx';

afterEach(cleanup);

it('hides the tooltip of a control behind it, which would consume the first Escape', () => {
  showTooltip({ text: 'Example', keys: undefined, side: 'top', anchor: document.body });
  render(<Dialog title="Example" onClose={() => undefined} />);
  expect(useTooltipStore.getState().tip).toBeNull();
});

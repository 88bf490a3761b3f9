// @vitest-environment happy-dom
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import '../features.ts';
import { setEmbedMode } from '../../ui/state/ui-state.ts';
import { closeNewTabPrompt, useNewTabPrompt } from './new-tab-prompt.ts';
import { allowOnlyWatching } from './watch-only.ts';

beforeAll(allowOnlyWatching);
beforeEach(() => setEmbedMode(false));

/** Dispatches the event at the button in `html`. */
function dispatch(html: string, event: Event): 'delivered' | 'refused' | 'ignored' {
  closeNewTabPrompt();
  document.body.innerHTML = html;
  const button = document.querySelector('button')!;
  const received: Event[] = [];
  button.addEventListener(event.type, (each) => received.push(each));
  button.dispatchEvent(event);
  return useNewTabPrompt.getState().isOpen ? 'refused' : received.length > 0 ? 'delivered' : 'ignored';
}

const click = (html: string): string => dispatch(html, new MouseEvent('click', { bubbles: true }));
const press = (key: string, init: KeyboardEventInit = {}): string =>
  dispatch('<button></button>', new KeyboardEvent('keydown', { key, bubbles: true, ...init }));

describe('a frame that is only for watching', () => {
  it('allows a control only if it or an ancestor declares that', () => {
    expect(click('<button data-watchable="true"></button>')).toBe('delivered');
    expect(click('<div data-watchable="true"><button></button></div>')).toBe('delivered');
    expect(click('<div class="step-bar"><button></button></div>')).toBe('refused');
    expect(click('<button data-watchable="false"></button>')).toBe('refused');
  });

  it('allows the shortcuts that move the playhead, and no shortcut that edits', () => {
    for (const key of ['ArrowRight', 'Home', 'End', 'PageDown', 'j', ']', 't']) expect(press(key), key).toBe('delivered');
    for (const key of ['a', 'b', 'g', 'x']) expect(press(key), key).toBe('refused');
    expect(press('z', { ctrlKey: true })).toBe('refused');
  });

  it('allows the controls and shortcuts of a demonstration only in embed mode', () => {
    const board = '<div data-watchable="demonstration"><button></button></div>';
    expect(click(board)).toBe('refused');
    setEmbedMode(true);
    expect([click(board), press('x')]).toEqual(['delivered', 'delivered']);
    expect([click('<button></button>'), press('b')]).toEqual(['refused', 'refused']);
  });
});

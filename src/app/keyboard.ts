// Global key handler, driven by the table in state/shortcuts.ts. Text fields, dialogs and arrow-key widgets (sliders, menus, lists, tabs)
// keep their own keys. The actions are in shortcut-handlers.ts.
import { isCharacterShortcut, SHORTCUT_NAMES, getShortcut, type ShortcutName, type ShortcutSpec } from '../ui/state/shortcuts.ts';
import { closeDialog, setEmbed, useUiState } from '../ui/state/ui-state.ts';
import { isPresentingToClass } from '../ui/state/run-files.ts';
import { dismissNotice } from '../ui/state/run-state.ts';
import { SHORTCUT_HANDLERS, toggleDrawerAt, toggleNodeSelection } from './shortcut-handlers.ts';

/** The `KeyboardEvent` fields used to match shortcuts. */
export interface KeyPress {
  readonly key: string;
  readonly code: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly repeat: boolean;
}

export type ShortcutMatch =
  | { readonly act: Exclude<ShortcutName, 'node' | 'drawer'> }
  | { readonly act: 'node'; readonly node: number }
  /** Zero-based drawer index, counted from the top. */
  | { readonly act: 'drawer'; readonly drawer: number };

/** Returns the shortcut for a key press, or null. Symbols match by character, independent of keyboard layout. */
export function matchShortcut(press: KeyPress): ShortcutMatch | null {
  const key = press.key.toLowerCase();
  // Many keyboards report AltGr as Ctrl+Alt. With AltGr, only symbols match.
  const altGr = press.ctrlKey && press.altKey;
  if ((press.altKey || press.ctrlKey || press.metaKey) && !altGr) return matchCtrlShortcut(press, key);
  if (!press.shiftKey && !altGr && /^[1-9]$/.test(key)) return { act: 'node', node: Number(key) };
  const action = SHORTCUT_NAMES.find(
    (name) => name !== 'node' && name !== 'drawer' && matchesSpec(getShortcut(name), key, press.shiftKey, altGr),
  );
  if (action !== undefined) return mayRepeat(action, press) ? ({ act: action } as ShortcutMatch) : null;
  const digit = /^Digit([1-9])$/.exec(press.code);
  return press.shiftKey && !altGr && digit !== null && !press.repeat ? { act: 'drawer', drawer: Number(digit[1]) - 1 } : null;
}

function matchCtrlShortcut(press: KeyPress, key: string): ShortcutMatch | null {
  if (press.altKey || press.shiftKey || (press.ctrlKey && press.metaKey)) return null;
  const action = SHORTCUT_NAMES.find((name) => getShortcut(name).ctrl === true && getShortcut(name).key === key);
  return action === undefined || !mayRepeat(action, press) ? null : ({ act: action } as ShortcutMatch);
}

const mayRepeat = (action: ShortcutName, press: KeyPress): boolean => !press.repeat || getShortcut(action).repeats === true;

/** Shift is compared for letters and named keys, but ignored for symbols, which may need it to be typed. */
function matchesSpec(spec: ShortcutSpec, key: string, shift: boolean, altGr: boolean): boolean {
  if (spec.key !== key || spec.ctrl === true) return false;
  const symbol = key.length === 1 && key !== ' ' && !/[a-z]/.test(key);
  return symbol || (!altGr && shift === (spec.shift ?? false));
}

const TEXT_INPUT_SELECTOR =
  'textarea, select, [contenteditable]:not([contenteditable="false"]), input:not([type=checkbox], [type=radio], [type=range], [type=button], [type=file])';
/** Elements that consume all keys. An inline list (`data-own-keys`), unlike a popup list, consumes only the navigation keys. */
const CONSUMES_ALL_KEYS = '[role=menu], [role=listbox]:not([data-own-keys]), [role=dialog], [role=alertdialog]';
const CONSUMES_ARROW_KEYS =
  '[data-own-keys], [role=slider], [role=separator], [role=radio], [role=tab], [role=option], [role=spinbutton], [role=combobox], [role=grid], [role=tree]';
const ACTIVATED_BY_SPACE =
  'button, summary, a[href], input, [role=button], [role=switch], [role=checkbox], [role=radio], [role=tab], [role=combobox]';
const NAVIGATION_KEYS: readonly string[] = ['arrowleft', 'arrowright', 'arrowup', 'arrowdown', 'home', 'end', 'pageup', 'pagedown'];

/** Keys sent by presentation remotes. While presenting, they step through cues regardless of focus; otherwise they scroll. */
const isRemoteControlKey = (key: string): boolean => key === 'PageDown' || key === 'PageUp';

/** Whether the focused element handles this key itself. `clicked` is true if it was focused by pointer rather than by keyboard. */
export function isKeyHandledByElement(target: Pick<Element, 'closest'>, key: string, clicked: boolean): boolean {
  if (target.closest(CONSUMES_ALL_KEYS) !== null) return true;
  const lowerKey = key.toLowerCase();
  if (target.closest(TEXT_INPUT_SELECTOR) !== null) return lowerKey !== 'escape' && lowerKey !== 'f6';
  if (NAVIGATION_KEYS.includes(lowerKey)) return target.closest(CONSUMES_ARROW_KEYS) !== null;
  // A previously clicked button must not swallow the play shortcut.
  return lowerKey === ' ' && !clicked && target.closest(ACTIVATED_BY_SPACE) !== null;
}

/** Installs the global key handlers and returns a function that removes them. */
export function installShortcuts(): () => void {
  const focus = { byPointer: false };
  const held = new Set<string>();
  const onPointer = (): void => {
    focus.byPointer = true;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const clicked = focus.byPointer;
    if (event.key === 'Tab' || event.key === 'F6') focus.byPointer = false;
    const { dialog, lecture, letterKeys } = useUiState.getState();
    // A dialog that is still loading cannot handle Escape itself.
    if (event.key === 'Escape' && dialog !== null && document.querySelector('[role=dialog]') === null) closeDialog();
    if (event.defaultPrevented || event.isComposing || dialog !== null || lecture === 'projector') return;
    const target = event.target instanceof Element ? event.target : document.body;
    if (
      isRemoteControlKey(event.key)
        ? !isPresentingToClass() || target.closest(CONSUMES_ALL_KEYS) !== null
        : isKeyHandledByElement(target, event.key, clicked)
    )
      return;
    const match = matchShortcut(event);
    if (match === null || (!letterKeys && isCharacterShortcut(getShortcut(match.act)))) return;
    event.preventDefault();
    // Also cancel the keyup of Space, which would activate the focused button.
    if (event.key === ' ') held.add(' ');
    runShortcut(match);
  };
  const onKeyUp = (event: KeyboardEvent): void => {
    if (held.delete(event.key)) event.preventDefault();
  };
  window.addEventListener('pointerdown', onPointer, true);
  window.addEventListener('keydown', onKeyDown);
  window.addEventListener('keyup', onKeyUp, true);
  return () => {
    window.removeEventListener('pointerdown', onPointer, true);
    window.removeEventListener('keydown', onKeyDown);
    window.removeEventListener('keyup', onKeyUp, true);
  };
}

/** Shortcuts that exit embed mode, because their targets are hidden in it. */
const EXITS_EMBED_MODE: readonly ShortcutName[] = ['command', 'diagram', 'filter', 'lessons', 'worlds', 'drawer'];
/** Shortcuts that open a panel or dialog are disabled in the audience view. */
const isAllowedInAudienceView = (action: ShortcutName): boolean =>
  action === 'present' ||
  action === 'theme' ||
  (getShortcut(action).group !== 'Page' && ![...EXITS_EMBED_MODE, 'until', 'branches', 'bookmark'].includes(action));

function runShortcut(match: ShortcutMatch): void {
  // Dismiss the hint from the previous shortcut.
  dismissNotice('key');
  if (useUiState.getState().lecture === 'hall' && !isAllowedInAudienceView(match.act)) return;
  if (useUiState.getState().embed && EXITS_EMBED_MODE.includes(match.act)) setEmbed(false);
  if (match.act === 'node') toggleNodeSelection((match as { node: number }).node);
  else if (match.act === 'drawer') toggleDrawerAt((match as { drawer: number }).drawer);
  else SHORTCUT_HANDLERS[match.act as keyof typeof SHORTCUT_HANDLERS]();
}

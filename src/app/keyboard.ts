// Global key handler, driven by the table in state/shortcuts.ts. Text fields, dialogs and arrow-key widgets (sliders, menus, lists, tabs)
// keep their own keys. The actions are in shortcut-handlers.ts.
import { isLetterKey, KEY_NAMES, keySpec, type KeyName, type KeySpec } from '../ui/state/keys.ts';
import { closeDialog, setEmbed, useChoices } from '../ui/state/choices.ts';
import { isForClass } from '../ui/state/files.ts';
import { dismissNotice } from '../ui/state/run-state.ts';
import { ACTS, openDrawerAt, selectNode } from './key-acts.ts';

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

export type Pressed =
  | { readonly act: Exclude<KeyName, 'node' | 'drawer'> }
  | { readonly act: 'node'; readonly node: number }
  /** Zero-based drawer index, counted from the top. */
  | { readonly act: 'drawer'; readonly drawer: number };

/** Returns the shortcut for a key press, or null. Symbols match by character, independent of keyboard layout. */
export function readKey(press: KeyPress): Pressed | null {
  const key = press.key.toLowerCase();
  // Many keyboards report AltGr as Ctrl+Alt. With AltGr, only symbols match.
  const altGr = press.ctrlKey && press.altKey;
  if ((press.altKey || press.ctrlKey || press.metaKey) && !altGr) return withCommand(press, key);
  if (!press.shiftKey && !altGr && /^[1-9]$/.test(key)) return { act: 'node', node: Number(key) };
  const act = KEY_NAMES.find((name) => name !== 'node' && name !== 'drawer' && fits(keySpec(name), key, press.shiftKey, altGr));
  if (act !== undefined) return mayRepeat(act, press) ? ({ act } as Pressed) : null;
  const digit = /^Digit([1-9])$/.exec(press.code);
  return press.shiftKey && !altGr && digit !== null && !press.repeat ? { act: 'drawer', drawer: Number(digit[1]) - 1 } : null;
}

function withCommand(press: KeyPress, key: string): Pressed | null {
  if (press.altKey || press.shiftKey || (press.ctrlKey && press.metaKey)) return null;
  const act = KEY_NAMES.find((name) => keySpec(name).ctrl === true && keySpec(name).key === key);
  return act === undefined || !mayRepeat(act, press) ? null : ({ act } as Pressed);
}

const mayRepeat = (act: KeyName, press: KeyPress): boolean => !press.repeat || keySpec(act).repeats === true;

/** Shift is compared for letters and named keys, but ignored for symbols, which may need it to be typed. */
function fits(spec: KeySpec, key: string, shift: boolean, altGr: boolean): boolean {
  if (spec.key !== key || spec.ctrl === true) return false;
  const symbol = key.length === 1 && key !== ' ' && !/[a-z]/.test(key);
  return symbol || (!altGr && shift === (spec.shift ?? false));
}

const TEXT =
  'textarea, select, [contenteditable]:not([contenteditable="false"]), input:not([type=checkbox], [type=radio], [type=range], [type=button], [type=file])';
/** Elements that consume all keys. An inline list (`data-own-keys`), unlike a popup list, consumes only the navigation keys. */
const KEEPS_ALL = '[role=menu], [role=listbox]:not([data-own-keys]), [role=dialog], [role=alertdialog]';
const KEEPS_ARROWS =
  '[data-own-keys], [role=slider], [role=separator], [role=radio], [role=tab], [role=option], [role=spinbutton], [role=combobox], [role=grid], [role=tree]';
const PRESSED_BY_SPACE =
  'button, summary, a[href], input, [role=button], [role=switch], [role=checkbox], [role=radio], [role=tab], [role=combobox]';
const MOVES: readonly string[] = ['arrowleft', 'arrowright', 'arrowup', 'arrowdown', 'home', 'end', 'pageup', 'pagedown'];

/** Keys sent by presentation remotes. While presenting, they step through cues regardless of focus; otherwise they scroll. */
const isRemote = (key: string): boolean => key === 'PageDown' || key === 'PageUp';

/** Whether the focused element handles this key itself. `clicked` is true if it was focused by pointer rather than by keyboard. */
export function keptBy(target: Pick<Element, 'closest'>, key: string, clicked: boolean): boolean {
  if (target.closest(KEEPS_ALL) !== null) return true;
  const named = key.toLowerCase();
  if (target.closest(TEXT) !== null) return named !== 'escape' && named !== 'f6';
  if (MOVES.includes(named)) return target.closest(KEEPS_ARROWS) !== null;
  // A previously clicked button must not swallow the play shortcut.
  return named === ' ' && !clicked && target.closest(PRESSED_BY_SPACE) !== null;
}

/** Installs the global key handlers and returns a function that removes them. */
export function listenToKeys(): () => void {
  const focus = { byPointer: false };
  const held = new Set<string>();
  const onPointer = (): void => {
    focus.byPointer = true;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const clicked = focus.byPointer;
    if (event.key === 'Tab' || event.key === 'F6') focus.byPointer = false;
    const { dialog, lecture, letterKeys } = useChoices.getState();
    // A dialog that is still loading cannot handle Escape itself.
    if (event.key === 'Escape' && dialog !== null && document.querySelector('[role=dialog]') === null) closeDialog();
    if (event.defaultPrevented || event.isComposing || dialog !== null || lecture === 'projector') return;
    const target = event.target instanceof Element ? event.target : document.body;
    if (isRemote(event.key) ? !isForClass() || target.closest(KEEPS_ALL) !== null : keptBy(target, event.key, clicked)) return;
    const pressed = readKey(event);
    if (pressed === null || (!letterKeys && isLetterKey(keySpec(pressed.act)))) return;
    event.preventDefault();
    // Also cancel the keyup of Space, which would activate the focused button.
    if (event.key === ' ') held.add(' ');
    perform(pressed);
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
const LEAVES_EMBED: readonly KeyName[] = ['command', 'diagram', 'filter', 'lessons', 'worlds', 'drawer'];
/** Shortcuts that open a panel or dialog are disabled in the audience view. */
const isForHall = (act: KeyName): boolean =>
  act === 'present' ||
  act === 'theme' ||
  (keySpec(act).group !== 'Page' && ![...LEAVES_EMBED, 'until', 'branches', 'bookmark'].includes(act));

function perform(pressed: Pressed): void {
  // Dismiss the hint from the previous shortcut.
  dismissNotice('key');
  if (useChoices.getState().lecture === 'hall' && !isForHall(pressed.act)) return;
  if (useChoices.getState().embed && LEAVES_EMBED.includes(pressed.act)) setEmbed(false);
  if (pressed.act === 'node') selectNode((pressed as { node: number }).node);
  else if (pressed.act === 'drawer') openDrawerAt((pressed as { drawer: number }).drawer);
  else ACTS[pressed.act as keyof typeof ACTS]();
}

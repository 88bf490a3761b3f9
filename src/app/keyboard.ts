// Global key handler, which runs the registered commands. Text fields, dialogs and arrow-key widgets (sliders, menus, lists, tabs) keep
// their own keys.
import { closeComparison, useComparisonRequest } from '../features/side-by-side/state/open-comparison.ts';
import { findShortcut, getCommand, listShortcuts, executeCommand } from '../ui/state/controls/commands.ts';
import type { CommandId } from '../ui/state/feature-registry.ts';
import { dismissNotice, showNotice } from '../ui/state/page/notices.ts';
import { isPresentingToClass } from '../ui/state/runs/open-run.ts';
import { formatShortcutKey, isCharacterKey } from '../ui/state/controls/shortcut.ts';
import { closeDialog, closeDrawer, setEmbedMode, useUiState } from '../ui/state/ui-state.ts';
import { getPermissions } from '../ui/state/page/permissions.ts';

export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'repeat'>;

export interface ShortcutMatch {
  readonly command: CommandId;
  /** The digit that was pressed, for a `1-9` key. */
  readonly digit?: number;
}

/** Returns the command for a key press, or null. Symbols match by character, independent of keyboard layout. */
export function matchShortcut({ key, code, shiftKey, ctrlKey, metaKey, altKey, repeat }: KeyPress): ShortcutMatch | null {
  const find = (pressed: string, digit?: string): ShortcutMatch | null => {
    const found = listShortcuts().find((shortcut) => shortcut.key.toLowerCase() === pressed.toLowerCase());
    if (found === undefined || (repeat && found.repeats !== true)) return null;
    return digit === undefined ? { command: found.id } : { command: found.id, digit: Number(digit) };
  };
  const name = key === ' ' ? 'Space' : key;
  const isSymbol = /^[^a-z]$/i.test(name);
  // Many keyboards report AltGr as Ctrl+Alt. With AltGr, only symbols match.
  if (ctrlKey && altKey) return isSymbol ? find(name) : null;
  if (altKey || (ctrlKey && metaKey)) return null;
  if (ctrlKey || metaKey) return shiftKey ? null : find(`Control+${name}`);
  if (!shiftKey) return /^[1-9]$/.test(name) ? find('1-9', name) : find(name);
  // Shift changes the character of a digit key, so the digit comes from the physical key.
  const digit = /^Digit([1-9])$/.exec(code)?.[1];
  return find(isSymbol ? name : `Shift+${name}`) ?? (digit === undefined ? null : find('Shift+1-9', digit));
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

/** Keys sent by presentation remotes. While presenting, they change the lecture step regardless of focus; otherwise they scroll. */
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

/**
 * Whether keys that cause a fault are ignored on the focused element. On these elements, a screen reader passes on the letters that it
 * otherwise uses for navigation, such as X for the next checkbox. A selected message keeps its keys, and so does a clicked menu button.
 */
export function ignoresFaultKeys(target: Pick<Element, 'closest'>, clicked: boolean): boolean {
  if (target.closest('[data-card], [role=menu], [role=slider], [role=grid]') !== null) return true;
  return !clicked && target.closest('[aria-haspopup=menu]') !== null && target.closest('[data-selected]') === null;
}

function offerIgnoredShortcut(match: ShortcutMatch): void {
  showNotice({
    id: 'key',
    title: `${formatShortcutKey(findShortcut(match.command)!.key)} does nothing here`,
    text: 'A letter causes no fault while a node, menu, slider or grid has the focus.',
    action: { label: getCommand(match.command).label, run: () => void runShortcut(match) },
  });
}

/** Installs the global key handlers and returns a function that removes them. */
export function installShortcuts(): () => void {
  const focus = { byPointer: false };
  const held = new Set<string>();
  const running = new Set<CommandId>();
  const onKeyDown = (event: KeyboardEvent): void => {
    const clicked = focus.byPointer;
    if (event.key === 'Tab' || event.key === 'F6') focus.byPointer = false;
    const { dialog, letterKeys } = useUiState.getState();
    const isComparing = useComparisonRequest.getState().request !== null;
    const isCovered = dialog !== null || isComparing;
    // A dialog that is still loading cannot handle Escape itself.
    if (event.key === 'Escape' && isCovered && !event.defaultPrevented && document.querySelector('[role=dialog]') === null)
      (isComparing ? closeComparison : closeDialog)();
    if (event.defaultPrevented || event.isComposing || isCovered || !getPermissions().controlsRun) return;
    const target = event.target instanceof Element ? event.target : document.body;
    const match = matchShortcut(event);
    if (match === null) return;
    const { key, group, inTextFields = false, causesFault = false } = findShortcut(match.command)!;
    if (!letterKeys && isCharacterKey(key)) return;
    const isIgnored = causesFault && ignoresFaultKeys(target, clicked);
    // The key that a menu shows beside an action chooses that item, and so acts on the menu's node or message.
    const menuItem = target.closest('[role=menu]')?.querySelector<HTMLElement>(`[data-command="${match.command}"]`);
    if (group === 'Actions' && menuItem && !isIgnored) {
      event.preventDefault();
      return menuItem.click();
    }
    const isInPopup = target.closest(CONSUMES_ALL_KEYS) !== null;
    const isTaken = isRemoteControlKey(event.key)
      ? !isPresentingToClass()
      : !inTextFields && isKeyHandledByElement(target, event.key, clicked);
    if (isInPopup || isTaken) return;
    event.preventDefault();
    if (isIgnored) return offerIgnoredShortcut(match);
    // Also cancel the keyup of Space, which would activate the focused button.
    if (event.key === ' ') held.add(' ');
    // A held key repeats faster than a slow engine replies. Queued repeats would keep the run moving after the key is released.
    if (event.repeat && running.has(match.command)) return;
    running.add(match.command);
    void runShortcut(match).finally(() => running.delete(match.command));
  };
  const listeners = new AbortController();
  const { signal } = listeners;
  window.addEventListener('pointerdown', () => (focus.byPointer = true), { capture: true, signal });
  window.addEventListener('keydown', onKeyDown, { signal });
  window.addEventListener('keyup', (event) => held.delete(event.key) && event.preventDefault(), { capture: true, signal });
  return () => listeners.abort();
}

async function runShortcut({ command, digit }: ShortcutMatch): Promise<void> {
  const { group, exitsEmbed = false, inAudienceView = group !== 'Page' && !exitsEmbed } = findShortcut(command)!;
  const { lecture, embed, drawer } = useUiState.getState();
  // Dismiss the hint from the previous shortcut.
  dismissNotice('key');
  if (lecture === 'hall' && !inAudienceView) return;
  if (embed && exitsEmbed) setEmbedMode(false);
  if (getCommand(command).drawer === drawer) closeDrawer();
  else await executeCommand(command, digit);
}

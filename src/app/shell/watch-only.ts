// Lets the user only watch, in a frame that would lose any work. The gate stops input events before any component sees them. A control
// or command that is allowed declares it (`Watchable`), so that a new editor needs no check of its own.
import { getCommand, type Watchable } from '../../ui/state/controls/commands.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import { assignedBookmark } from '../../ui/state/lecture/bookmark-queries.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isKeyHandledByElement, matchShortcut } from '../keyboard.ts';
import { openNewTabPrompt } from './new-tab-prompt.ts';

/** Links and disclosures change nothing, and only an allowed control can open a popup. */
const ALWAYS_ALLOWED = 'a[href], summary, [data-radix-popper-content-wrapper]';

const FORM_FIELDS = 'input, textarea, select, label, [contenteditable]';
const CONTROLS = `${FORM_FIELDS}, button, [role=button], [role=slider]`;

/** With `&embed`, a run opens as a new copy in every frame, so its actions and answers are experiments that nobody expects to keep. */
const isDemonstration = (): boolean => useUiState.getState().embed && assignedBookmark(useRunState.getState().run) === undefined;

const listAllowedValues = (): readonly Watchable[] => (isDemonstration() ? [true, 'demonstration'] : [true]);

const isAllowed = (target: Element): boolean =>
  target.closest(ALWAYS_ALLOWED) !== null || listAllowedValues().some((value) => target.closest(`[data-watchable=${value}]`) !== null);

const isWatchingCommand = (command: CommandId): boolean => listAllowedValues().some((value) => getCommand(command).watchable === value);

function refuse(event: Event): void {
  event.stopPropagation();
  event.preventDefault();
  openNewTabPrompt();
}

function filterPointer(event: Event, target: Element): void {
  // An open menu makes the whole page unresponsive, and closes at a press on the root.
  if (isAllowed(target) || target === document.documentElement) return;
  event.stopPropagation();
  if (event.type === 'mousedown' && target.closest(FORM_FIELDS) !== null) event.preventDefault();
  if (event.type === 'click' && (target.closest(CONTROLS) !== null || getComputedStyle(target).cursor === 'pointer')) refuse(event);
}

function filterKey(event: KeyboardEvent, target: Element): void {
  if (['Tab', 'Escape', 'F6'].includes(event.key)) return;
  const isForElement = event.key === 'Enter' || isKeyHandledByElement(target, event.key, false);
  const command = isForElement ? undefined : matchShortcut(event)?.command;
  if (command !== undefined) return isWatchingCommand(command) ? undefined : refuse(event);
  // If the key's default action causes a `click` or `input` event, the listeners for those events block it.
  if (!isAllowed(target)) event.stopPropagation();
}

export function allowOnlyWatching(): void {
  const listen = <Type extends keyof WindowEventMap>(
    types: readonly Type[],
    filter: (event: WindowEventMap[Type], target: Element) => void,
  ): void => {
    for (const type of types)
      window.addEventListener(type, (event) => event.target instanceof Element && filter(event, event.target), { capture: true });
  };
  listen(['pointerdown', 'pointerup', 'mousedown', 'click', 'dblclick', 'contextmenu'], filterPointer);
  listen(['keydown'], filterKey);
  listen(['beforeinput', 'input', 'change', 'paste'], (event, target) => isAllowed(target) || refuse(event));
  listen(['dragenter'], (event) => event.stopPropagation());
  listen(['drop'], refuse);
}

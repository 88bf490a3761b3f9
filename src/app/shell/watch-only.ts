// Lets the user only watch, in a frame that would lose any work. The gate stops input events before any component sees them, and lists
// what is allowed, so that a new editor needs no check of its own.
import { findShortcut } from '../../ui/state/controls/commands.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import { assignedBookmark } from '../../ui/state/lecture/bookmark-queries.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isKeyHandledByElement, matchShortcut } from '../keyboard.ts';
import { openNewTabPrompt } from './new-tab-prompt.ts';

const PLAYBACK_CONTROLS = '.step-bar, .step-buttons, .step-event, .transport-steps, .story-controls';
const DISK_CARD_CONTROLS = '.disk-view-switch, .log-disk-target, .record-targets, .record-details';
const READING_CONTROLS = '.glossary-term, .caption-links, .board-view-menu, .guided-fold, .course-page, .shell-skips, a[href], summary';
/** Only an allowed control can open a popup. */
const PAGE_CONTROLS = '.band, .kit-notices, .kit-scrim, .kit-dialog-head, .kit-dialog:has(.new-tab), [data-radix-popper-content-wrapper]';
const RECOVERY_CONTROLS = '.ways-out, .failure, .kit-panel-error';
const WATCHING_CONTROLS = [PLAYBACK_CONTROLS, DISK_CARD_CONTROLS, READING_CONTROLS, PAGE_CONTROLS, RECOVERY_CONTROLS].join(', ');

const FORM_FIELDS = 'input, textarea, select, label, [contenteditable]';
const CONTROLS = `${FORM_FIELDS}, button, [role=button], [role=slider]`;

/** The other shortcuts of the group `Time` move the playhead. */
const EDITING_TIME_COMMANDS: readonly CommandId[] = ['undo', 'bookmark', 'branches', 'until'];

/** With `&embed`, a run opens as a new copy in every frame, so its actions and answers are experiments that nobody expects to keep. */
const isDemonstration = (): boolean => useUiState.getState().embed && assignedBookmark(useRunState.getState().run) === undefined;

const isAllowed = (target: Element): boolean =>
  target.closest(WATCHING_CONTROLS) !== null || (isDemonstration() && target.closest('.guided, .kit-dialog') !== null);

function isWatchingCommand(command: CommandId): boolean {
  const { group } = findShortcut(command)!;
  if (group === 'Actions') return isDemonstration();
  return (group === 'Time' && !EDITING_TIME_COMMANDS.includes(command)) || command === 'theme';
}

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

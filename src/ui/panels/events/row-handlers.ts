import type { KeyboardEvent, MouseEvent } from 'react';
import { seekToEvent, selectItem, showRecovery } from '../../state/actions.ts';
import { openRulesDialog } from '../../state/ui-state.ts';

export interface EventRowActions {
  /** Makes the list follow the playhead, which is about to move to this event. */
  readonly follow: (event: number) => void;
  /** Makes this event's row the one that the Tab key focuses. */
  readonly activate: (event: number) => void;
  readonly moveTo: (event: number, by: 1 | -1) => void;
}

/** Selects the event and seeks to just after it. */
function jumpToEvent({ follow }: EventRowActions, event: number): void {
  selectItem({ kind: 'event', event });
  follow(event);
  void seekToEvent(event + 1);
}

export function handleEventRowClick(actions: EventRowActions, e: MouseEvent): void {
  const target = e.target as Element;
  const row = target.closest<HTMLElement>('[data-event]');
  if (row === null) return;
  const event = Number(row.dataset['event']);
  const control = target.closest<HTMLElement>('[data-act]');
  actions.activate(event);
  if (control?.dataset['act'] === 'cause') jumpToEvent(actions, Number(control.dataset['cause']));
  else if (control?.dataset['act'] === 'rules') openRulesDialog(control.dataset['rules']!.split(' '));
  else if (control?.dataset['act'] === 'recovery') showRecovery(Number(control.dataset['of']), event);
  else if (control?.dataset['act'] === 'seek' || e.shiftKey) jumpToEvent(actions, event);
  else selectItem({ kind: 'event', event });
}

export function handleEventRowKey(actions: EventRowActions, e: KeyboardEvent): void {
  const target = e.target as Element;
  const row = target.closest<HTMLElement>('[data-event]');
  if (row === null || e.ctrlKey || e.metaKey || e.altKey) return;
  const event = Number(row.dataset['event']);
  if (e.key === 'Enter' && target.closest('[data-act=select]') !== null) jumpToEvent(actions, event);
  else if (e.key === 'ArrowDown' || e.key === 'ArrowUp') actions.moveTo(event, e.key === 'ArrowDown' ? 1 : -1);
  else return;
  e.preventDefault();
}

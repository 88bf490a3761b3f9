// A command is one user action. The key handler, the shortcut list, tooltips, buttons and menu items all read its definition.
import { create } from 'zustand';
import type { LucideIcon } from 'lucide-react';
import { featureRegistry, type CommandId, type DrawerName } from '../feature-registry.ts';
import { isFrameRecorded, useRunState, type Permissions, type RunState } from '../engine/run-state.ts';
import type { Shortcut } from './shortcut.ts';
import { openDrawer } from '../ui-state.ts';
import { showNotice } from '../page/notices.ts';
import { type Capability, LOG_MODE, modeSupports } from '../../../core/sim/protocol/mode.ts';
import { currentMode } from '../engine/run-mode.ts';
import type { Terms } from '../../../base/index.ts';
import { offerToContinueOldRun } from '../runs/old-run.ts';
import { afterTransitions } from '../playback/transitions.ts';

/** A fixed string, or a function that builds the string from the terminology of the open run's protocol. */
export type AppCommandText = string | ((terms: Terms) => string);

export const resolveAppCommandText = (text: AppCommandText, terms: Terms): string => (typeof text === 'string' ? text : text(terms));

/** The header's task menus, in order. */
export const TASK_MENUS = ['Scenarios', 'Learn', 'Teach', 'Tools'] as const;

/** A chooser is a dialog with a list of commands. The menu entry of the same name opens it. */
export type ChooserName = 'Compare' | 'Present' | 'Homework';

/** `Protocol` is the header's other menu. */
export type MenuName = (typeof TASK_MENUS)[number] | ChooserName | 'Protocol';

interface MenuPlacement {
  readonly name: MenuName;
  /** Sort key. Entries with the same tens digit form a section. */
  readonly order: number;
}

/**
 * Declares that a command, or an element with this value in `data-watchable`, works in a frame that is only for watching (watch-only.ts).
 * With `demonstration`, it works there only in embed mode, and not in an assignment.
 */
export type Watchable = true | 'demonstration';

export interface AppCommand {
  readonly label: string;
  readonly icon?: LucideIcon;
  /** One short sentence. Menus show it below the label. */
  readonly tooltip?: AppCommandText;
  /** Further words by which Search finds the command. */
  readonly keywords?: string;
  readonly menu?: MenuPlacement;
  /** The drawer that `run` opens. If that drawer is already open, the command's shortcut closes it. */
  readonly drawer?: DrawerName;
  /** Returns whether menus mark the command as the current choice. */
  readonly isChecked?: (state: RunState) => boolean;
  readonly shortcut?: Shortcut;
  /** Places this command before the named one in the shortcut list. Defaults to the end of its group. */
  readonly before?: CommandId;
  /** Returns false to disable the command's buttons and menu items. Its shortcut still works, so that `run` can explain why. */
  readonly isEnabled?: (state: RunState) => boolean;
  /** In a mode without this capability, the command is hidden, and its shortcut says why. */
  readonly requires?: Capability;
  /** Like `isEnabled`, for a read-only run or an assignment. */
  readonly needs?: Permissions;
  /** Applies to the command's shortcut and buttons. */
  readonly watchable?: Watchable;
  /** `target` is the ID of the node, message or branch to act on, or the digit of a `1-9` key. */
  readonly run: (target?: number) => void | Promise<unknown>;
}

export function getCommand(id: CommandId): AppCommand {
  const command = featureRegistry.commands.get(id);
  if (command === undefined) throw new Error(`The command ${id} is not registered. Import app/features.ts first.`);
  return command;
}

export const findShortcut = (id: CommandId): Shortcut | undefined => featureRegistry.commands.get(id)?.shortcut;

export function isCommandOffered(id: CommandId, state?: RunState): boolean {
  return modeSupports(currentMode(state), getCommand(id).requires);
}

/** Tells the user which mode has a capability that the open run lacks. */
export const describeRequirement = (required: Capability): string =>
  LOG_MODE[required] ? 'This needs a log of many values. Choose Multi-Paxos or Raft in the header.' : 'This needs Paxos for one value.';

/** If Search waited, the letters typed next would be shortcuts. If Play waited, it would pause a story that has begun meanwhile. */
const IMMEDIATE_COMMANDS: readonly CommandId[] = ['palette', 'play'];

/** Resolves when the command has finished. The recorded frame has no run to act on, so a command waits there for the engine. */
export function executeCommand(id: CommandId, target?: number): void | Promise<unknown> {
  const waitsForRun = isFrameRecorded(useRunState.getState()) && !IMMEDIATE_COMMANDS.includes(id);
  return waitsForRun ? afterTransitions(async () => executeAtOnce(id, target)) : executeAtOnce(id, target);
}

function executeAtOnce(id: CommandId, target?: number): void | Promise<unknown> {
  const { needs, run } = getCommand(id);
  if (isCommandOffered(id)) return needs !== undefined && offerToContinueOldRun() ? undefined : run(target);
  showNotice({
    id: 'key',
    title: 'Not available in this run',
    text: describeRequirement(getCommand(id).requires!),
  });
}

export const runCommand = (id: CommandId, target?: number): void => void executeCommand(id, target);

/** Returns the fields of a command that opens a drawer. */
export const opensDrawer = (drawer: DrawerName): Pick<AppCommand, 'drawer' | 'run'> => ({
  drawer,
  run() {
    openDrawer(drawer);
    useDrawerRequestCount.setState((count) => count + 1);
  },
});

/** Counts the commands that have opened a drawer, so that a drawer that was already open takes the focus too. */
export const useDrawerRequestCount = create<number>()(() => 0);

/** Returns the commands of a menu in their order, grouped into sections. */
export function listMenuSections(name: MenuName): readonly (readonly CommandId[])[] {
  const entries = [...featureRegistry.commands]
    .flatMap(([id, { menu }]) =>
      menu?.name === name && isCommandOffered(id) ? [{ id, order: menu.order, section: Math.floor(menu.order / 10) }] : [],
    )
    .sort((a, b) => a.order - b.order);
  return [...new Set(entries.map((e) => e.section))].map((section) => entries.filter((e) => e.section === section).map((e) => e.id));
}

export interface ListedShortcut extends Shortcut {
  readonly id: CommandId;
  readonly description: AppCommandText;
}

/** Returns the commands that have a key, in the order of the shortcut list. */
export const listShortcuts = (): readonly ListedShortcut[] =>
  [...featureRegistry.commands].flatMap(([id, { label, shortcut }]) =>
    shortcut === undefined ? [] : [{ id, description: label, ...shortcut }],
  );

export const isRunReady = ({ engine, frame }: RunState): boolean => engine === 'ready' && frame !== null;

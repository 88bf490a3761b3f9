// A command is one user action. The key handler, the shortcut list, tooltips, buttons and menu items all read its definition.
import type { LucideIcon } from 'lucide-react';
import { featureRegistry, type CommandId } from './feature-registry.ts';
import type { RunState } from './run-state.ts';
import type { Shortcut } from './shortcut.ts';
import type { ProtocolUiStrings } from '../../core/narration/protocol-texts.ts';

/** A fixed string, or a function that builds the string from the terminology of the open run's protocol. */
export type AppCommandText = string | ((texts: ProtocolUiStrings) => string);

export const resolveAppCommandText = (text: AppCommandText, texts: ProtocolUiStrings): string =>
  typeof text === 'string' ? text : text(texts);

export interface AppCommand {
  readonly label: string;
  readonly icon?: LucideIcon;
  readonly tooltip?: AppCommandText;
  readonly shortcut?: Shortcut;
  /** Places this command before the named one in the shortcut list. Defaults to the end of its group. */
  readonly before?: CommandId;
  /** Returns false to disable the command's buttons and menu items. Its shortcut still works, so that `run` can explain why. */
  readonly isEnabled?: (state: RunState) => boolean;
  /** `target` is the ID of the node, message or branch to act on, or the digit of a `1-9` key. */
  readonly run: (target?: number) => void | Promise<unknown>;
}

export function getCommand(id: CommandId): AppCommand {
  const command = featureRegistry.commands.get(id);
  if (command === undefined) throw new Error(`The command ${id} is not registered. Import app/features.ts first.`);
  return command;
}

export const findShortcut = (id: CommandId): Shortcut | undefined => featureRegistry.commands.get(id)?.shortcut;

export const runCommand = (id: CommandId, target?: number): void => void getCommand(id).run(target);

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

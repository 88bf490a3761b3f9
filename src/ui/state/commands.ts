// A command is one user action. The key handler, the shortcut list, tooltips, buttons and menu items all read its definition.
import type { LucideIcon } from 'lucide-react';
import type { ProtocolUiStrings } from '../../core/narration/protocol-texts.ts';
import { featureRegistry, type CommandId, type DrawerName } from './feature-registry.ts';
import type { Permissions, RunState } from './run-state.ts';
import { openDrawer } from './ui-state.ts';

/** A fixed string, or a function that builds the string from the terminology of the open run's protocol. */
type AppCommandText = string | ((texts: ProtocolUiStrings) => string);

export const resolveAppCommandText = (text: AppCommandText, texts: ProtocolUiStrings): string =>
  typeof text === 'string' ? text : text(texts);

/** The header's task menus, in order. */
export const TASK_MENUS = ['Learn', 'Scenarios', 'Experiment', 'Analyze', 'Teach'] as const;

/** `Protocol` and `Share` are the header's other menus. `Compare` is the list in the dialog that Analyze > Compare opens. */
export type MenuName = (typeof TASK_MENUS)[number] | 'Protocol' | 'Share' | 'Compare';

interface MenuPlacement {
  readonly name: MenuName;
  /** Sort key. Entries with the same tens digit form a section. */
  readonly order: number;
}

export interface AppCommand {
  readonly label: string;
  readonly icon?: LucideIcon;
  /** One short sentence. Menus show it below the label. */
  readonly tooltip?: AppCommandText;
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
  /** Like `isEnabled`, for a read-only run or an assignment. */
  readonly needs?: Permissions;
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

/** Returns the fields of a command that opens a drawer. */
export const opensDrawer = (drawer: DrawerName): Pick<AppCommand, 'drawer' | 'run'> => ({ drawer, run: () => openDrawer(drawer) });

/** Returns the commands of a menu in their order, grouped into sections. */
export function listMenuSections(name: MenuName): readonly (readonly CommandId[])[] {
  const entries = [...featureRegistry.commands]
    .flatMap(([id, { menu }]) => (menu?.name === name ? [{ id, order: menu.order, section: Math.floor(menu.order / 10) }] : []))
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

export const isRunEditable = ({ run }: RunState): boolean => run?.readOnly === false;

export const isRunReady = ({ engine, frame }: RunState): boolean => engine === 'ready' && frame !== null;

type NamedKey = 'Space' | 'ArrowLeft' | 'ArrowRight' | 'Home' | 'End' | 'PageUp' | 'PageDown' | 'Escape' | 'F6';
type Characters<Text> = Text extends `${infer First}${infer Rest}` ? First | Characters<Rest> : never;
type Letter = Characters<'ABCDEFGHIJKLMNOPQRSTUVWXYZ'>;

/**
 * A key in the syntax of `aria-keyshortcuts`. `1-9` stands for any of these digits, and `Control` also matches ⌘. Symbols have no
 * modifier, because some keyboard layouts need Shift or AltGr to type them.
 */
export type ShortcutKey = `${'' | 'Shift+' | 'Control+'}${Letter | NamedKey | '1-9'}` | Characters<'[].,/?'>;

export interface Shortcut {
  readonly key: ShortcutKey;
  /** Heading under which the keyboard shortcut list shows this shortcut. */
  readonly group: 'Time' | 'Actions' | 'View' | 'Page';
  /** Text in the shortcut list. Defaults to the command's label. */
  readonly description?: AppCommandText;
  /** Whether the command repeats while the key is held. */
  readonly repeats?: true;
  /** Set if the key also works while a text field has focus. */
  readonly inTextFields?: true;
  /** Set if the command shows something that embed mode hides. */
  readonly exitsEmbed?: true;
  /** Whether the key works in a lecture's audience view. Defaults to true, unless `group` is 'Page' or `exitsEmbed` is set. */
  readonly inAudienceView?: boolean;
}

const KEY_LABELS: Readonly<Record<string, string>> = {
  Shift: '⇧',
  Control: 'Ctrl',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'Page Up',
  PageDown: 'Page Down',
  Escape: 'Esc',
  '1-9': '1 – 9',
};

export const formatShortcutKey = (key: ShortcutKey): string =>
  key
    .split('+')
    .map((part) => KEY_LABELS[part] ?? part)
    .join(' ');

export const toAriaKeyShortcuts = (key: ShortcutKey): string =>
  key.endsWith('1-9') ? [...'123456789'].map((digit) => key.replace('1-9', digit)).join(' ') : key;

/**
 * Whether a key is a single character, with or without Shift. Speech input can trigger these by accident, so `letterKeys` can disable them.
 */
export const isCharacterKey = (key: ShortcutKey): boolean => /^(Shift\+)?(.|1-9)$/.test(key);

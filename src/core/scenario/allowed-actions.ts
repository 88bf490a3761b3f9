// The actions and settings that an assignment allows. Each has a word for the assignment's `allow` line: the name of a group of actions,
// or a setting's scenario option.
import { formatWordList, type EventNumber } from '../../base/index.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS, type ConfigFieldName } from '../sim/config/fields.ts';
import type { InputJournalEntry, RunHeader } from '../sim/types.ts';
import { type Mode, type Capability, modeSupports } from '../sim/protocol/mode.ts';
import type { ActionGroup } from '../sim/input-kinds.ts';

export const ACTION_GROUPS = {
  commands: 'send commands',
  elections: 'start elections',
  crashes: 'crash, pause or restart nodes',
  partitions: 'cut or heal links',
  messages: 'drop, delay, duplicate or deliver messages',
  disks: 'stall, fill, corrupt or wipe disks',
  checkpoints: 'compact logs',
  membership: 'add nodes or change the members',
  rules: 'turn off protocol rules',
} as const satisfies Record<ActionGroup, string>;

const GROUP_REQUIREMENTS: Readonly<Partial<Record<string, Capability>>> = {
  elections: 'hasLeader',
  checkpoints: 'hasLog',
  membership: 'hasMembershipChanges',
} satisfies Partial<Record<ActionGroup, Capability>>;

export const listActionGroups = (mode: Mode): readonly string[] =>
  Object.keys(ACTION_GROUPS).filter((word) => modeSupports(mode, GROUP_REQUIREMENTS[word]));

/** The settings that can change during a run, by their word. */
export const LIVE_SETTINGS: ReadonlyMap<string, ConfigFieldName> = new Map(
  CONFIG_FIELD_NAMES.filter((name) => CONFIG_FIELDS[name].live).map((name) => [CONFIG_FIELDS[name].option ?? name, name]),
);

export const ALLOW_WORDS: readonly string[] = [...Object.keys(ACTION_GROUPS), ...LIVE_SETTINGS.keys()];

/**
 * Returns the words of a stored assignment's `allow` line. Without that line, a student may turn off a rule only if the start already has one
 * off, because that reaches almost any goal. `checkpoints` is excluded, so that the assignments of earlier releases do not become easier.
 */
export const listAllowedWords = (allowed: readonly string[] | undefined, hasRuleOff: boolean): readonly string[] =>
  allowed ?? ALLOW_WORDS.filter((word) => word !== 'checkpoints' && (word !== 'rules' || hasRuleOff));

/** Whether a rule is off after `event` events. No input turns a rule back on. */
export const hasRuleOffAt = ({ config }: RunHeader, journal: readonly InputJournalEntry[], event: EventNumber): boolean =>
  config.switches.length > 0 || journal.some((entry) => entry.event < event && entry.input.kind === 'break-rule');

/** The defaults of a new assignment, in the editor and in a challenge. A run has them written out, so they never apply to a stored one. */
export const DEFAULT_ALLOWED: readonly ActionGroup[] = ['commands', 'elections', 'crashes', 'partitions', 'messages'];
export const DEFAULT_ALLOWS_SOLVERS = false;

export const quoteSetting = (field: ConfigFieldName, mode: Mode): string =>
  `“${mode.terms.settingLabels?.[field] ?? CONFIG_FIELDS[field].label}”`;

/** Returns a verb phrase, such as "send commands" or "change the setting “Loss”". */
export function describeAllowWord(word: string, mode: Mode): string {
  if (word === 'commands' && mode.hasProposers) return 'propose values';
  const field = LIVE_SETTINGS.get(word);
  return field === undefined ? ACTION_GROUPS[word as ActionGroup] : `change the setting ${quoteSetting(field, mode)}`;
}

export function describeAllowed(allowed: readonly string[], mode: Mode): string {
  const actions = allowed.filter((word) => listActionGroups(mode).includes(word)).map((word) => describeAllowWord(word, mode));
  const settings = allowed.flatMap((word) => LIVE_SETTINGS.get(word) ?? []).map((field) => quoteSetting(field, mode));
  const actionText = actions.length === 0 ? 'No action on the cluster is allowed.' : `Allowed actions: ${actions.join('; ')}.`;
  if (settings.length === LIVE_SETTINGS.size) return `${actionText} No setting is locked.`;
  return `${actionText} All settings are locked${settings.length === 0 ? '' : `, except ${formatWordList(settings)}`}.`;
}

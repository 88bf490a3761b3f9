// One row for each kind of input. Other code asks for the traits of an input, and keeps no list of kinds.
import type { Address } from '../../base/index.ts';
import { CONFIG_FIELDS, type ConfigFieldName } from './config/fields.ts';
import type { TimelineMarkerKind } from './protocol/protocol-texts.ts';
import type { InputKind, InputOf, SimulationInput, WorldConfig } from './types.ts';

/** The groups of actions that an assignment can allow. */
export type ActionGroup =
  | 'commands'
  | 'elections'
  | 'crashes'
  | 'partitions'
  | 'messages'
  | 'disks'
  | 'checkpoints'
  | 'membership'
  | 'rules';

/** What an input acts on. A `message` is one message in flight, and `traffic` is all messages of one type. */
export type InputSubject =
  | 'cluster'
  | 'rules'
  | 'node'
  | 'disk'
  | 'link'
  | 'traffic'
  | 'message'
  | 'client'
  | 'proposer'
  | 'election'
  | 'checkpoint'
  | 'members'
  | 'violation';

interface CommonTraits<Input> {
  readonly subject: InputSubject;
  /** The fields that hold a node or client, or lists of them. */
  readonly addressFields: readonly (Input extends unknown ? keyof Input : never)[];
  /** What an assignment must allow: a group of actions, the setting that the function returns, or nothing. */
  readonly permission: ActionGroup | ((input: Input) => ConfigFieldName) | null;
  /** The label of the input's step in the step bar. */
  readonly label: string;
  /** The part of the run that the input's step starts. Null continues the current part. */
  readonly episode: string | null;
  /** The symbol on the timeline. Null if there is none, or if the events that the input causes have it. */
  readonly marker: TimelineMarkerKind | null;
  /** Ranks the event with elections and crashes in the event list. */
  readonly isLandmark?: true;
  /** The current leader handles the input, which is refused while there is none. */
  readonly goesToLeader?: true;
  /** The input can make a node recover from its disk. */
  readonly restartsNodes?: true;
  /** A disk can lose synced records because of the input, even if every node keeps the rules. */
  readonly erasesRecords?: true;
  /** Set if a run with rule code refuses the input. Completes "A run with rule code cannot have …". */
  readonly ruleCodeConflict?: string;
}

interface ConfigChangeTraits<Input> {
  /** A `setting` changes the conditions of the run, and can be changed back. A `rule-switch` changes the algorithm for good. */
  readonly category: 'setting' | 'rule-switch';
  /** Returns the fields of the configuration that the input replaces. */
  readonly configure: (input: Input, config: WorldConfig, nodeCount: number) => Partial<WorldConfig>;
}

interface ActionTraits {
  /** A `repair` ends a `fault`. A `request` asks the cluster for work. `playback` leaves the cluster as it is. */
  readonly category: 'fault' | 'repair' | 'request' | 'playback';
}

type InputTraits<Input> = CommonTraits<Input> & (ConfigChangeTraits<Input> | ActionTraits);

const ON_NODE = { subject: 'node', addressFields: ['node'], permission: 'crashes' } as const;
const ON_DISK = { subject: 'disk', addressFields: ['node'], permission: 'disks', marker: 'input' } as const;
const ON_LINKS = { subject: 'link', permission: 'partitions' } as const;
const ON_TRAFFIC = { subject: 'traffic', addressFields: ['from', 'to'], permission: 'messages' } as const;
const MESSAGE_FAULT = { category: 'fault', subject: 'message', addressFields: [], permission: 'messages', episode: null } as const;
const LINK_FAULT = { ...ON_LINKS, category: 'fault', marker: 'cut' } as const;
const LINK_REPAIR = { ...ON_LINKS, category: 'repair', episode: 'Healing', marker: 'healed' } as const;
const REQUEST = { category: 'request', episode: null, marker: 'input' } as const;
const PROPOSER_REQUEST = { ...REQUEST, subject: 'proposer', addressFields: ['node', 'to'], permission: 'commands' } as const;
const ELECTION_REQUEST = { ...REQUEST, subject: 'election', permission: 'elections' } as const;
const MEMBERS_REQUEST = { ...REQUEST, subject: 'members', permission: 'membership', ruleCodeConflict: 'membership changes' } as const;

const INPUT_KINDS = {
  set: {
    category: 'setting',
    subject: 'cluster',
    addressFields: [],
    permission: ({ field }) => field,
    label: 'Setting',
    episode: 'New setting',
    marker: 'input',
    configure: ({ field, value }) => ({ [field]: value }),
  },
  'set-node-sync': {
    ...ON_DISK,
    category: 'setting',
    permission: () => 'syncMicros',
    label: 'Setting',
    episode: 'Disk speed',
    configure: ({ node, micros }, { nodeSyncMicros }, nodeCount) => ({
      nodeSyncMicros: Array.from({ length: nodeCount }, (_, i) => (i + 1 === node ? micros : (nodeSyncMicros[i] ?? null))),
    }),
  },
  'break-rule': {
    category: 'rule-switch',
    subject: 'rules',
    addressFields: [],
    permission: 'rules',
    label: 'Line removed',
    episode: 'Broken rule',
    marker: 'input',
    ruleCodeConflict: 'rule switches',
    configure: ({ name }, { switches }) => ({ switches: [...switches, name] }),
  },

  crash: { ...ON_NODE, category: 'fault', label: 'Crash', episode: null, marker: null },
  restart: { ...ON_NODE, category: 'repair', label: 'Restart', episode: null, marker: 'restart', restartsNodes: true },
  pause: { ...ON_NODE, category: 'fault', label: 'Pause', episode: 'Pause', marker: 'input', isLandmark: true },
  resume: { ...ON_NODE, category: 'repair', label: 'Resume', episode: 'Recovery', marker: 'input', isLandmark: true },
  'power-failure': {
    ...ON_NODE,
    category: 'fault',
    addressFields: [],
    label: 'Power failure',
    episode: 'Power failure',
    marker: 'power-failure',
    isLandmark: true,
    restartsNodes: true,
  },

  stall: { ...ON_DISK, category: 'fault', label: 'Disk stall', episode: 'Disk speed' },
  'fill-disk': { ...ON_DISK, category: 'fault', label: 'Disk fault', episode: null },
  'free-disk': {
    ...ON_DISK,
    category: 'repair',
    label: 'Disk freed',
    episode: 'Recovery',
    marker: 'restart',
    isLandmark: true,
    restartsNodes: true,
  },
  'fail-sync': { ...ON_DISK, category: 'fault', label: 'Disk fault', episode: null },
  'battery-failure': { ...ON_DISK, category: 'fault', label: 'Disk fault', episode: null, erasesRecords: true },
  'lose-disk': { ...ON_DISK, category: 'fault', label: 'Disk fault', episode: null, isLandmark: true, erasesRecords: true },
  damage: { ...ON_DISK, category: 'fault', label: 'Disk fault', episode: null, isLandmark: true, erasesRecords: true },

  partition: { ...LINK_FAULT, addressFields: ['groups'], label: 'Partition', episode: 'Partition', isLandmark: true },
  isolate: { ...LINK_FAULT, addressFields: ['node'], label: 'Isolate', episode: 'Partition', isLandmark: true },
  cut: { ...LINK_FAULT, addressFields: ['from', 'to'], label: 'Link cut', episode: 'Link cut' },
  mend: { ...LINK_REPAIR, addressFields: ['from', 'to'], label: 'Link healed' },
  heal: { ...LINK_REPAIR, addressFields: [], label: 'Heal', isLandmark: true },
  'drop-every': { ...ON_TRAFFIC, category: 'fault', label: 'Drop every', episode: 'Message loss', marker: 'cut' },
  'stop-dropping': { ...ON_TRAFFIC, category: 'repair', label: 'Stop dropping', episode: 'Healing', marker: 'healed' },

  drop: { ...MESSAGE_FAULT, label: 'Drop', marker: null },
  delay: { ...MESSAGE_FAULT, label: 'Delay', marker: 'input' },
  duplicate: { ...MESSAGE_FAULT, label: 'Duplicate', marker: 'input' },
  hold: { ...MESSAGE_FAULT, label: 'Hold', marker: 'input' },
  deliver: { ...MESSAGE_FAULT, label: 'Deliver', marker: null },

  command: { ...REQUEST, subject: 'client', addressFields: ['to'], permission: 'commands', label: 'Command' },
  propose: { ...PROPOSER_REQUEST, label: 'Propose' },
  send: { ...PROPOSER_REQUEST, label: 'Send', marker: null },
  campaign: { ...ELECTION_REQUEST, addressFields: ['node'], label: 'Election' },
  'election-timer': { ...ELECTION_REQUEST, addressFields: ['node'], label: 'Timer' },
  transfer: { ...ELECTION_REQUEST, addressFields: ['to'], label: 'Transfer', goesToLeader: true },
  checkpoint: { ...REQUEST, subject: 'checkpoint', addressFields: ['node'], permission: 'checkpoints', label: 'Save the state' },
  'add-node': { ...MEMBERS_REQUEST, addressFields: [], label: 'New node', marker: 'membership', ruleCodeConflict: 'added nodes' },
  reconfigure: { ...MEMBERS_REQUEST, addressFields: ['members'], label: 'New members', goesToLeader: true },
  'cancel-reconfigure': { ...MEMBERS_REQUEST, addressFields: [], label: 'Cancel', goesToLeader: true },

  'go-on': {
    category: 'playback',
    subject: 'violation',
    addressFields: [],
    permission: null,
    label: 'Continue',
    episode: null,
    marker: 'input',
    isLandmark: true,
  },
} as const satisfies { readonly [Kind in InputKind]: InputTraits<InputOf<Kind>> };

/** The inputs whose rows have these traits. A table or switch over them fails to compile when a new row has the traits too. */
export type InputWith<Traits> = InputOf<{ [Kind in InputKind]: (typeof INPUT_KINDS)[Kind] extends Traits ? Kind : never }[InputKind]>;

// The cast is safe as long as the row's functions are called with the same input.
export const traitsOf = (input: SimulationInput): InputTraits<SimulationInput> => INPUT_KINDS[input.kind] as InputTraits<SimulationInput>;

/** Whether the input changes the cluster. Playback records the others by itself, so they are nobody's work and Undo skips them. */
export const isActionInput = (input: SimulationInput): boolean => traitsOf(input).category !== 'playback';

export const isSettingInput = (input: SimulationInput): input is InputWith<{ category: 'setting' }> =>
  traitsOf(input).category === 'setting';

export const erasesRecords = (input: SimulationInput): input is InputWith<{ erasesRecords: true }> =>
  traitsOf(input).erasesRecords === true;

type SubjectTest = (input: SimulationInput, ...subjects: readonly InputSubject[]) => boolean;

export const isFaultOf: SubjectTest = (input, ...subjects) =>
  traitsOf(input).category === 'fault' && subjects.includes(traitsOf(input).subject);

export const isRepairOf: SubjectTest = (input, ...subjects) =>
  traitsOf(input).category === 'repair' && subjects.includes(traitsOf(input).subject);

export const isFaultOrRepairOf: SubjectTest = (input, ...subjects) => isFaultOf(input, ...subjects) || isRepairOf(input, ...subjects);

/** Applies the row's `configure`. The result is empty for other inputs. `nodeCount` includes the added nodes. */
export function configChangeOf(input: SimulationInput, config: WorldConfig, nodeCount: number): Partial<WorldConfig> {
  const traits = traitsOf(input);
  return 'configure' in traits ? traits.configure(input, config, nodeCount) : {};
}

/** Two inputs have the same key if the later one overwrites the value that the earlier one set. Null if the input is no setting. */
export function settingKeyOf(input: SimulationInput): string | null {
  if (input.kind === 'set') return input.field;
  return isSettingInput(input) ? [input.kind, ...listInputAddresses(input)].join(' ') : null;
}

/** Returns the word of an assignment's `allow` line that allows the input, or null if it needs none. */
export function allowWordOf(input: SimulationInput): string | null {
  const { permission } = traitsOf(input);
  if (typeof permission !== 'function') return permission;
  const field = permission(input);
  return CONFIG_FIELDS[field].option ?? field;
}

export function isInputAllowed(allowed: readonly string[], input: SimulationInput): boolean {
  const word = allowWordOf(input);
  return word === null || allowed.includes(word);
}

/** The names of all fields in which some kind of input has addresses. */
export const INPUT_ADDRESS_FIELDS: readonly string[] = [...new Set(Object.values(INPUT_KINDS).flatMap((row) => row.addressFields))];

type Addresses = Address | readonly Addresses[];

/** Returns a copy of the input in which `replace` has replaced every node and client. */
export function mapInputAddresses(input: SimulationInput, replace: (address: Address) => Address): SimulationInput {
  const map = (value: Addresses): Addresses => (typeof value === 'number' ? replace(value) : value.map(map));
  const copy: Record<string, unknown> = { ...input };
  for (const field of traitsOf(input).addressFields) if (copy[field] !== undefined) copy[field] = map(copy[field] as Addresses);
  return copy as SimulationInput;
}

/** Returns the nodes and clients that the input names. */
export function listInputAddresses(input: SimulationInput): readonly Address[] {
  const fields: Readonly<Record<string, unknown>> = { ...input };
  return traitsOf(input).addressFields.flatMap((field) => [fields[field] ?? []].flat(2) as Address[]);
}

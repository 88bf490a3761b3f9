// Validation schemas for untrusted run data: inputs, disk records, journal entries, headers and branches. Shared by trace files and
// storage. Every number, string and list is bounded. Invalid data is rejected, never repaired.
import * as v from 'valibot';
import { errorResult, ok, formatAddress, USER_CLIENT_ID, parseNotation, once, type Result } from '../../base/index.ts';
import { type ReadMode, DIRECTED_MESSAGE_TYPES } from '../../consensus/index.ts';
import { LECTURE_CONTENTS, BOARD_VIEWS, ANNOTATION_LIMITS } from '../history/run-annotations.ts';
import type { RunBranch } from '../history/run.ts';
import {
  allRuleSwitches,
  CONFIG_FIELD_NAMES,
  allMessageTypes,
  parseStoredConfig,
  parseWorldConfig,
  toStoredConfig,
  type AnyProtocol,
  type DiskRow,
  type InputJournalEntry,
  type InputKind,
  type InputOf,
  type RunHeader,
  type SimulationInput,
  type StoredConfig,
  type WorldConfig,
} from '../sim/index.ts';
import { MAX_TEXT_FIELD_LENGTH } from '../sim/config/field-spec.ts';
import type { ProtocolDiskRecord, DiskRecordFormat } from '../sim/protocol/record-format.ts';
import { isJsonObject } from './read-lines.ts';
import {
  boundedArraySchema as boundedArray,
  eventNumberSchema as event,
  integerSchema as integer,
  memberIdsSchema as members,
  microsSchema as micros,
  nodeIdSchema as node,
  kvOperationSchema,
  RUN_DATA_LIMITS,
  boundedStringSchema as text,
} from './value-schemas.ts';
import { PROTOCOL_DEFINITIONS } from '../sim/protocol/protocol-catalog.ts';
import { SCRIPT_NAMES, SCRIPT_ROLES } from '../sim/script-mark.ts';
import { CONCLUSIONS } from '../history/question-conclusions.ts';
import { MAX_SUBSTEPS } from '../history/step-position.ts';
import { RUN_SUBJECTS, STORY_IDS } from '../sim/story-id.ts';

const lsn = integer(1, RUN_DATA_LIMITS.lsn);

export const titleSchema = text(ANNOTATION_LIMITS.title);

const identitySchema = v.strictObject({ type: v.literal('identity'), node, incarnation: integer(0, RUN_DATA_LIMITS.round) });

/** Accepts the disk records of every protocol, because a stored record does not name its protocol. */
export const diskRecordSchema: v.GenericSchema<unknown, AnyProtocol['record']> = v.lazy(
  once(() => v.variant('type', [identitySchema, ...PROTOCOL_DEFINITIONS.values().flatMap((s) => s.records.schemas)])),
);

export const diskRowSchema: v.GenericSchema<unknown, DiskRow> = v.strictObject({
  lsn,
  record: diskRecordSchema,
  flaw: v.exactOptional(v.picklist(['torn', 'damaged'])),
});

const READ_MODES = ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'] as const satisfies readonly ReadMode[];

const flight = integer(0, RUN_DATA_LIMITS.events);
const address = v.union([node, integer(USER_CLIENT_ID, USER_CLIENT_ID + 99)], 'expected a node or a client');
const nodes = v.pipe(v.array(node), v.maxLength(RUN_DATA_LIMITS.nodes));
const fieldValue = v.union([v.pipe(v.number(), v.safeInteger()), text(MAX_TEXT_FIELD_LENGTH), v.boolean()]);

const round = v.exactOptional(integer(1, 1_000_000));
const standingLoss = {
  type: v.lazy(() => v.picklist(allMessageTypes(), 'expected a message type')),
  from: v.exactOptional(address),
  to: v.exactOptional(address),
};

/** The schema of a required field must not be a wrapper such as `exactOptional`, unless the field can be null. */
type RequiredFieldSchema<Value> = null extends Value
  ? v.NullableSchema<v.GenericSchema<unknown, NonNullable<Value>>, undefined>
  : v.GenericSchema<unknown, Value> & { readonly wrapped?: never };

/** One schema for each field of the input except `kind`. */
type FieldSchemas<Input> = { readonly kind?: never } & {
  readonly [Field in Exclude<keyof Input, 'kind'>]: undefined extends Input[Field]
    ? v.ExactOptionalSchema<v.GenericSchema<unknown, Exclude<Input[Field], undefined>>, undefined>
    : RequiredFieldSchema<Input[Field]>;
};

const INPUT_FIELDS: { readonly [Kind in InputKind]: FieldSchemas<InputOf<Kind>> } = {
  set: { field: v.picklist(CONFIG_FIELD_NAMES, 'expected the name of a setting'), value: fieldValue },
  campaign: { node, round, proposer: v.exactOptional(v.literal(true)) },
  propose: { node, value: text(40), round, to: v.exactOptional(nodes) },
  send: { node, message: v.picklist(DIRECTED_MESSAGE_TYPES), to: nodes },
  'break-rule': { name: v.lazy(() => v.picklist(allRuleSwitches())) },
  'set-node-sync': { node, micros: v.nullable(micros) },
  restart: { node },
  pause: { node },
  resume: { node },
  'lose-disk': { node },
  isolate: { node },
  'fill-disk': { node },
  'free-disk': { node },
  'fail-sync': { node },
  'battery-failure': { node },
  'election-timer': { node },
  checkpoint: { node },
  crash: { node, keeps: v.exactOptional(integer(0, RUN_DATA_LIMITS.lsn)), tears: v.exactOptional(v.literal(true)) },
  transfer: { to: node },
  stall: { node, micros },
  reconfigure: { members, policy: v.picklist(['stop-the-world', 'alpha-window']) },
  damage: { node, lsn },
  partition: { groups: v.pipe(v.array(nodes), v.maxLength(RUN_DATA_LIMITS.nodes)) },
  cut: { from: node, to: node },
  mend: { from: node, to: node },
  'drop-every': standingLoss,
  'stop-dropping': standingLoss,
  heal: {},
  'power-failure': { tears: v.exactOptional(v.literal(true)) },
  'add-node': {},
  'cancel-reconfigure': {},
  'go-on': {},
  drop: { flight },
  duplicate: { flight },
  hold: { flight },
  deliver: { flight },
  delay: { flight, byMicros: micros },
  command: { operation: kvOperationSchema, to: v.exactOptional(node), mode: v.exactOptional(v.picklist(READ_MODES)) },
};

export const simInputSchema = v.variant(
  'kind',
  Object.entries<object>(INPUT_FIELDS).map(([kind, fields]) => v.strictObject({ kind: v.literal(kind), ...fields })),
) as v.GenericSchema<unknown, SimulationInput>;

const MAX_SCRIPT_STAGES = 32;
const scriptMarkSchema = v.strictObject({
  name: v.picklist(SCRIPT_NAMES),
  isChapter: v.boolean(),
  role: v.picklist(SCRIPT_ROLES),
  start: event,
  nextInput: v.nullable(event),
  stageEnds: v.pipe(v.array(event), v.minLength(2), v.maxLength(MAX_SCRIPT_STAGES)),
  node: v.union([v.literal(0), node]),
  slot: integer(0, Number.MAX_SAFE_INTEGER),
});

const entryFields = { event, at: micros, input: simInputSchema, script: v.exactOptional(scriptMarkSchema) };
export const journalEntrySchema: v.GenericSchema<unknown, InputJournalEntry> = v.strictObject({
  ...entryFields,
  joined: v.exactOptional(v.literal(true)),
});
/** A recorded simulation input as written in a trace file, without the `joined` flag that groups inputs for undo. */
export const traceJournalEntrySchema: v.GenericSchema<unknown, InputJournalEntry> = v.strictObject(entryFields);

export const branchSchema: v.GenericSchema<unknown, RunBranch> = v.strictObject({
  id: integer(0, RUN_DATA_LIMITS.branches * 1_000),
  name: titleSchema,
  parent: v.nullable(integer(0, RUN_DATA_LIMITS.branches * 1_000)),
  forkEvent: event,
  tip: event,
});

/** Single-line and multi-line user-visible text. Control characters are rejected. */
const singleLineText = (max: number): v.GenericSchema<string> =>
  v.pipe(text(max), v.regex(/^\P{Cc}*$/u, 'expected text without control characters'));
const multiLineText = (max: number): v.GenericSchema<string> =>
  v.pipe(text(max), v.regex(/^(?:\P{Cc}|[\n\t])*$/u, 'expected text without control characters'));

export const authorSchema = singleLineText(ANNOTATION_LIMITS.author);
export const studentIdSchema = v.pipe(authorSchema, v.minLength(1));
export const storedStoryIdSchema = v.nullable(v.picklist(STORY_IDS));
export const runNotesSchema = multiLineText(ANNOTATION_LIMITS.notes);
export const submittedCodeSchema = text(ANNOTATION_LIMITS.submittedCode);
const bookmarkTitle = v.pipe(singleLineText(ANNOTATION_LIMITS.bookmarkTitle), v.minLength(1));
const questionSchema = v.strictObject({
  ask: v.pipe(singleLineText(ANNOTATION_LIMITS.ask), v.minLength(1)),
  answers: boundedArray(
    v.strictObject({ text: v.pipe(singleLineText(ANNOTATION_LIMITS.answer), v.minLength(1)), right: v.boolean() }),
    ANNOTATION_LIMITS.answers,
  ),
  why: singleLineText(ANNOTATION_LIMITS.why),
  hide: v.exactOptional(v.pipe(v.array(v.picklist(CONCLUSIONS)), v.maxLength(CONCLUSIONS.length))),
});
export const bookmarkSchema = v.strictObject({
  branch: integer(0, RUN_DATA_LIMITS.branches * 1_000),
  event,
  title: bookmarkTitle,
  text: multiLineText(ANNOTATION_LIMITS.bookmarkText),
  question: v.exactOptional(questionSchema),
  view: v.exactOptional(v.picklist(BOARD_VIEWS)),
  step: v.exactOptional(integer(0, 99)),
  substep: v.exactOptional(integer(1, MAX_SUBSTEPS)),
  generatedTitle: v.exactOptional(v.literal(true)),
  explanation: v.exactOptional(singleLineText(ANNOTATION_LIMITS.explanation)),
  skipped: v.exactOptional(v.literal(true)),
});
export const lectureSchema = v.picklist(LECTURE_CONTENTS);
export const lectureEndSchema = v.strictObject({ branch: bookmarkSchema.entries.branch, event: v.exactOptional(event) });
export const notationSchema = v.pipe(
  singleLineText(400),
  v.check((line) => parseNotation(line).ok, 'expected a notation, such as names=S1 ballots=2.5'),
);
const introductionText = singleLineText(ANNOTATION_LIMITS.introductionText);
export const introductionSchema = v.strictObject({
  event,
  description: introductionText,
  suggestions: boundedArray(introductionText, ANNOTATION_LIMITS.suggestions),
});
export const annotationsSchema = v.strictObject({
  title: titleSchema,
  author: authorSchema,
  notes: runNotesSchema,
  bookmarks: boundedArray(bookmarkSchema, ANNOTATION_LIMITS.bookmarks),
  notation: v.exactOptional(notationSchema),
  lecture: v.exactOptional(lectureSchema),
  lectureEnd: v.exactOptional(lectureEndSchema),
  privateNotes: v.exactOptional(runNotesSchema),
  submittedCode: v.exactOptional(submittedCodeSchema),
  introduction: v.exactOptional(introductionSchema),
});

/** Validates a configuration and passes the parser's error message through. `toOutput` also gets the unparsed value. */
const makeConfigSchema = <T>(toOutput: (parsed: WorldConfig, found: unknown) => T, allowsEngine: boolean): v.GenericSchema<unknown, T> =>
  v.pipe(
    v.unknown(),
    v.check(
      (found) => allowsEngine || !isJsonObject(found) || !Object.hasOwn(found, 'engine'),
      'The configuration has a field "engine"; expected it beside the configuration',
    ),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const checked = (allowsEngine ? parseWorldConfig : parseStoredConfig)(dataset.value);
      if (checked.ok) return toOutput(checked.value, dataset.value);
      addIssue({ message: checked.error });
      return NEVER;
    }),
  );
export const simConfigSchema = makeConfigSchema((config) => config, true);
export const storedConfigSchema = makeConfigSchema(toStoredConfig, false);
/** Adds no defaults, because they depend on the engine, which the caller knows. */
export const partialConfigSchema = makeConfigSchema((_, found) => found as Partial<StoredConfig>, false);

export type StoredRunHeader = Omit<RunHeader, 'config'> & { readonly config: Partial<StoredConfig> };

export const runSubjectSchema = v.picklist(RUN_SUBJECTS);

export const runHeaderSchema: v.GenericSchema<unknown, StoredRunHeader> = v.strictObject({
  config: partialConfigSchema,
  disks: v.exactOptional(boundedArray(boundedArray(diskRowSchema, RUN_DATA_LIMITS.rowsOfDisk), RUN_DATA_LIMITS.nodes)),
  scripted: v.exactOptional(integer(0, RUN_DATA_LIMITS.inputs)),
  student: v.exactOptional(studentIdSchema),
  subject: v.exactOptional(runSubjectSchema),
});

const MAX_QUOTE_LENGTH = 120;

/** Validates untrusted data. The error message starts with `what` and gives the path, the found value and the expected value. */
export function validateWithSchema<T>(schema: v.GenericSchema<unknown, T>, what: string, found: unknown): Result<T> {
  const result = v.safeParse(schema, found, { abortEarly: true });
  if (result.success) return ok(result.output);
  const issue = result.issues[0];
  const path = v.getDotPath(issue);
  return errorResult(`${what}${path === null ? '' : `, at ${truncateUntrusted(path)}`}: ${describeIssue(issue)}.`);
}

// Uses the schema's custom message if it has one, otherwise reports the found and expected values.
function describeIssue({ message, received, expected, type, requirement }: v.BaseIssue<unknown>): string {
  const found = received === 'undefined' ? 'nothing' : truncateUntrusted(received);
  if (!message.startsWith('Invalid'))
    return message.startsWith('expected') ? `found ${found}; ${message}` : truncateUntrusted(message.replace(/\.$/, ''), 400);
  const bound = BOUNDS[type];
  if (bound !== undefined) return `found ${found}; expected ${bound.replace('#', String(requirement))}`;
  return `found ${found}; expected ${expected === 'never' ? 'no field of that name' : truncateUntrusted(formatChoices(expected ?? 'another'), 400)}`;
}

// Rewrites valibot's union syntax, `("a" | ("b" | "c"))`, as a readable list.
const formatChoices = (expected: string): string =>
  expected
    .replace(/[()]/g, '')
    .replaceAll(' | ', ', ')
    .replace(/, ([^,]*)$/, ' or $1');

const BOUNDS: Readonly<Record<string, string>> = {
  safe_integer: 'a whole number',
  min_value: 'at least #',
  max_value: 'at most #',
  min_length: 'a length of at least #',
  max_length: 'a length of at most #',
};

// Truncates and sanitizes untrusted text, which may be megabytes long.
function truncateUntrusted(raw: string, maxLength = MAX_QUOTE_LENGTH): string {
  const plain = raw.slice(0, maxLength * 2).replace(/\p{C}+/gu, ' ');
  return plain.length > maxLength || raw.length > maxLength * 2 ? `${plain.slice(0, maxLength)}…` : plain;
}

/** Parses JSON text and validates the result like `validateWithSchema`. */
export function parseJsonWithSchema<T>(schema: v.GenericSchema<unknown, T>, what: string, found: string): Result<T> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(found);
  } catch {
    return errorResult(`${what} is not JSON.`);
  }
  return validateWithSchema(schema, what, parsed);
}

type AnyRecord = AnyProtocol['record'];

const formatsByRecordType = once(
  () => new Map(PROTOCOL_DEFINITIONS.values().flatMap(({ records }) => records.schemas.map((s) => [s.entries.type.literal, records]))),
);

export const diskRecordFormatOf = (record: ProtocolDiskRecord<AnyRecord>): DiskRecordFormat<AnyRecord> =>
  formatsByRecordType().get(record.type)!;

/** Formats a disk record for golden scenario output, such as `promise 1.n1` or `vote 3 1.n1 x=4`. */
export const formatDiskRecord = (r: AnyRecord): string =>
  r.type === 'identity' ? `identity ${formatAddress(r.node)}` : diskRecordFormatOf(r).print(r);

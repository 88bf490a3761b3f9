// Declares the page's requests to the engine worker. The schema defines their types, and validates each request before its handler runs.
// The page imports only types from this file. The replies are in protocol.ts.
import * as v from 'valibot';
import { lastViewedPositionSchema, stepPositionSchema } from './position-schema.ts';
import { USER_CLIENT_ID, type Result, type Slot } from '../../base/index.ts';
import {
  boundedStringSchema as text,
  eventNumberSchema,
  integerSchema as integer,
  microsSchema,
  nodeIdSchema,
} from '../../core/trace/value-schemas.ts';
import {
  lectureEndSchema,
  lectureSchema,
  authorSchema,
  bookmarkSchema,
  introductionSchema,
  journalEntrySchema,
  notationSchema,
  runNotesSchema,
  submittedCodeSchema,
  simConfigSchema,
  simInputSchema,
  titleSchema,
  validateWithSchema,
} from '../../core/trace/schema.ts';
import type { EventFilterCategory } from '../../core/narration/described-event.ts';
import { BOARD_VIEWS } from '../../core/history/run-annotations.ts';
import { SCRIPT_IDS } from '../../core/sim/script-mark.ts';
import { STORY_IDS } from '../../core/sim/story-id.ts';

/**
 * `lecture`: the run's lecture. `branch`: the listed steps of the current branch, whatever is selected. `played`: only the executed events
 * of the current branch.
 */
const shareScopeSchema = v.picklist(['lecture', 'branch', 'played']);

const REQUEST_LIMITS = { text: 2_000, scenario: 200_000, trace: 100_000_000, count: 2_000, slots: 512, journal: 10_000 } as const;

const shortText = text(REQUEST_LIMITS.text);
const runTitle = v.pipe(titleSchema, v.minLength(1));
const speed = v.pipe(v.number(), v.minValue(0.0001), v.maxValue(100_000));
/** Selects the automatic speed, times this factor. */
const tempo = v.optional(v.nullable(v.pipe(v.number(), v.minValue(0.1), v.maxValue(100))));
const slot: v.GenericSchema<number, Slot> = integer(1, 1_000_000_000);
const branch = integer(0, 1_000_000_000);
const count = integer(1, REQUEST_LIMITS.count);
const repairsSchema = v.optional(v.array(v.union([v.object({ kind: v.literal('rewind') }), simInputSchema])));
const withoutFields = <T extends string>(type: T): v.ObjectSchema<{ readonly type: v.LiteralSchema<T, undefined> }, undefined> =>
  v.object({ type: v.literal(type) });
const withFields = <T extends string, Fields extends v.ObjectEntries>(
  type: T,
  fields: Fields,
): v.ObjectSchema<{ readonly type: v.LiteralSchema<T, undefined> } & Fields, undefined> => v.object({ type: v.literal(type), ...fields });

const filter = v.object({
  text: shortText,
  // Event categories to include. An empty list matches all categories.
  topics: v.pipe(v.array(text(40) as v.GenericSchema<unknown, EventFilterCategory>), v.maxLength(40)),
  // Include only the events of this node or client; 0 for any.
  actor: integer(0, 100_000),
  // Whether to omit routine events.
  notableOnly: v.boolean(),
});

const requestSchema = v.variant('type', [
  // The first request. Resumes a stored run, or else opens `fallback`.
  withFields('start', {
    // The run to open when nothing is stored: `trace` if it is given and valid, otherwise `scenario`.
    fallback: v.object({
      title: shortText,
      scenario: text(REQUEST_LIMITS.scenario),
      // The header that `scenario` produces, if it only starts a story. The engine then needs no scenario language.
      compiled: v.optional(v.object({ config: simConfigSchema, storyId: v.picklist(STORY_IDS) })),
      // `event` is the event to display first, or null for the end of the trace.
      trace: v.optional(v.object({ name: shortText, text: text(REQUEST_LIMITS.trace), event: v.nullable(eventNumberSchema) })),
    }),
    // Directory path of the page's URL. Each path has its own set of stored runs.
    home: v.optional(shortText),
    // ID of the stored run to open. Defaults to the most recently used.
    wanted: v.optional(v.nullable(shortText)),
    // When the `wanted` run ID was recorded, in ms since the Unix epoch. `wanted` is ignored if another run was created later.
    wantedAt: v.optional(v.number()),
    // Start a new run from the request's `fallback` scenario or trace instead of opening a stored run.
    fresh: v.optional(v.boolean()),
    // Run ownership tokens of browser tabs known to be closed, so there is no need to check whether those tabs are alive.
    left: v.optional(v.pipe(v.array(text(40)), v.maxLength(100))),
    // Take over the run if another tab owns it.
    take: v.optional(v.boolean()),
    // Open read-only without checking that the owning tab is alive, because it has just taken over the run and may not respond yet.
    look: v.optional(v.boolean()),
    // The position displayed when the page was closed. The run resumes there.
    shown: v.optional(v.nullable(lastViewedPositionSchema)),
  }),
  // Repeats the inputs of the open old run on the current engine, as a new run.
  withoutFields('move-run'),
  // Cancels opening a file.
  withoutFields('stop-opening'),
  // Lists the stored runs, most recently used first.
  withoutFields('runs'),
  // The run resumes at `shown`, or else at its end.
  withFields('open-run', { run: shortText, shown: v.optional(v.nullable(lastViewedPositionSchema)) }),
  withFields('rename-run', { run: shortText, title: runTitle }),
  // Stores the whole run again under a new ID and this title, without opening it.
  withFields('duplicate-run', { run: shortText, title: runTitle }),
  withFields('remove-run', { run: shortText }),
  // Deletes the oldest runs of unchanged built-in scenarios, except the open run and those in `keep`.
  withFields('evict-runs', { keep: v.array(shortText) }),
  // Stores a trace as a new run without opening it.
  withFields('store-trace', { name: shortText, text: text(REQUEST_LIMITS.trace), run: shortText }),
  // Returns an unused ID for a run, so that the page can store the run's record first.
  withoutFields('reserve-run'),
  // Fails unless the trace can be replayed.
  withFields('verify-trace', { name: shortText, text: text(REQUEST_LIMITS.trace) }),
  // Replaces the content of a stored run, unless its work has changed. With `keepsEarlier`, the run `archive` gets the earlier content.
  withFields('rewrite-run', {
    run: shortText,
    text: text(REQUEST_LIMITS.trace),
    expectedWork: v.record(v.string(), v.string()),
    archive: shortText,
    keepsEarlier: v.boolean(),
    shown: v.nullable(lastViewedPositionSchema),
  }),
  // Stores the open run again, after a storage failure has moved it into memory.
  withoutFields('retry-storage'),
  // Exports a stored run as trace text.
  withFields('save-run', { run: shortText }),
  // Exports a stored run as `shared-trace` exports the lecture of the open run.
  withFields('shared-run', { run: shortText, isForLink: v.optional(v.boolean()) }),
  // Starts a new run. The previous run stays stored. Lessons and assignments set `ignoresStory`, because they start at the scenario's end.
  // `hasIntroduction` keeps the description and the suggestions with the run. The page sets it for a scenario that the user has chosen.
  withFields('open-scenario', {
    title: shortText,
    scenario: text(REQUEST_LIMITS.scenario),
    ignoresStory: v.optional(v.boolean()),
    hasIntroduction: v.optional(v.boolean()),
    // Replaces the scenario's own opening and its prose.
    introduction: v.optional(introductionSchema),
  }),
  // `at` is the virtual time to display first. Defaults to the start. With `electsLeader`, n1 starts an election before any timer fires.
  withFields('open-config', {
    title: shortText,
    config: simConfigSchema,
    at: v.optional(microsSchema),
    electsLeader: v.optional(v.boolean()),
    storyId: v.optional(v.picklist(STORY_IDS)),
  }),
  withFields('open-trace', { name: shortText, text: text(REQUEST_LIMITS.trace), run: v.optional(shortText) }),
  // Describes a file without opening it.
  withFields('identify-file', { name: shortText, text: text(REQUEST_LIMITS.trace) }),
  // Returns the fingerprint of a stored run.
  withFields('identify-work', { run: shortText }),
  // Exports the run as trace text.
  withoutFields('save'),
  // Exports a minimal trace and the number of the displayed event, for a share link.
  withoutFields('link'),
  // These three describe what Share exports: its first and last step, all its steps, and the trace that contains them.
  withFields('shared-extent', { scope: shareScopeSchema }),
  withFields('shared-steps', { scope: shareScopeSchema }),
  withFields('shared-trace', { scope: shareScopeSchema, isForLink: v.optional(v.boolean()) }),
  // Starts playback. `toTip`: if starting in the past, pause at the branch's last event. `until`: pause at this position.
  // `mayStand`: do not fail if the run cannot advance. `pastSummary`: do not pause at the end of a diagram on the board.
  withFields('play', {
    speed,
    tempo,
    toTip: v.optional(v.boolean()),
    until: v.optional(stepPositionSchema),
    mayStand: v.optional(v.boolean()),
    pastSummary: v.optional(v.boolean()),
    // The real time for which the displayed step has already been read. The automatic speed shortens the step by it.
    readMillis: v.optional(v.pipe(v.number(), v.minValue(0))),
  }),
  withoutFields('pause'),
  withFields('speed', { speed, tempo }),
  // Moves to just after the next or previous event, message delivery, chosen slot, phase change or notable event.
  withFields('step', { unit: v.picklist(['event', 'message', 'commit', 'phase', 'landmark']), direction: v.picklist([1, -1]) }),
  // Adds the board's data to every frame, or stops doing so if `view` is null. The board's log keeps `slots` in view.
  withFields('board', {
    // Adds the data only after a move to a step, and at the automatic speed.
    onlyAtSteps: v.optional(v.boolean()),
    view: v.nullable(v.picklist(BOARD_VIEWS)),
    slots: v.optional(v.pipe(v.array(slot), v.maxLength(REQUEST_LIMITS.slots))),
    recordAnchors: v.optional(
      v.pipe(v.array(v.strictObject({ node: nodeIdSchema, lsn: integer(0, Number.MAX_SAFE_INTEGER) })), v.maxLength(REQUEST_LIMITS.count)),
    ),
  }),
  // Under load, shows the single messages and the log's cells, or the load as a whole.
  withFields('zoom', { to: v.picklist(['in', 'out']) }),
  // Returns the frame and its board at a position of a branch, by default the current one, for an export.
  withFields('frame-at', {
    branch: v.optional(branch),
    position: stepPositionSchema,
    view: v.picklist(BOARD_VIEWS),
    log: v.optional(v.strictObject({ firstSlot: v.nullable(slot), slots: integer(1, REQUEST_LIMITS.slots) })),
  }),
  // Pauses and moves to a step (src/core/steps), executing new events if necessary.
  withFields('show-step', {
    to: v.union([v.picklist(['next', 'previous', 'last']), stepPositionSchema]),
  }),
  // Lists the steps from event `from` through event `to`, up to a limit.
  withFields('steps-between', { from: eventNumberSchema, to: eventNumberSchema }),
  // Does what an action button does (src/core/scripts), as one user action. With `asChapter`, a story skips to that script's chapter.
  // `command` directs `send` at a node. `approved` are the repairs to which the user has agreed.
  withFields('run-script', {
    script: v.picklist(SCRIPT_IDS),
    asChapter: v.optional(v.boolean()),
    command: v.optional(v.object({ to: nodeIdSchema, kind: v.picklist(['write', 'read']) })),
    approved: repairsSchema,
  }),
  // Starts the story's next chapter.
  withFields('continue-story', { approved: repairsSchema }),
  // Times a trial write. With `preview`, the trial uses this fsync latency.
  withFields('write-time', { preview: v.nullable(v.object({ syncMicros: microsSchema })) }),
  // `at` is the playback position in virtual time, between this event and the next. Defaults to the event's time.
  withFields('seek', { event: eventNumberSchema, at: v.optional(microsSchema) }),
  // Seeks to just after the last event at or before virtual time `at`, and sets the playback position to `at`.
  withFields('seek-time', { at: microsSchema }),
  // Plays from the displayed state until the condition (see Conditions in src/core/scenario) holds. A null `speed` jumps there immediately.
  // Replies when the condition holds, or earlier on a pause, step, seek, run change, violation or after 100,000 events. With `from`, all
  // events after that one are evaluated, so late or repeated requests reach the same state.
  withFields('run-until', { condition: shortText, speed: v.nullable(speed), from: v.optional(eventNumberSchema) }),
  // Checks whether the condition holds in the displayed state.
  withFields('holds', { condition: shortText }),
  // Applies a user action at the displayed state. An action in the past forks a branch.
  // `joined` means that the input is part of the same user gesture as the previous input, so one undo reverts both.
  // With `splices`, the later inputs are kept, and an action on a message that has arrived applies just before the arrival.
  // With `settles`, a paused run continues until the node that the input reaches has synced its disk and sent its messages.
  // The inputs in `followedBy` apply at the same instant, as part of the same action.
  withFields('input', {
    input: simInputSchema,
    followedBy: v.optional(v.array(simInputSchema)),
    settles: v.optional(v.boolean()),
    joined: v.optional(v.boolean()),
    splices: v.optional(v.boolean()),
  }),
  // Sets which slots the log grid shows. A null `firstSlot` follows the end of the log.
  withFields('view', { firstSlot: v.nullable(slot), slots: integer(1, REQUEST_LIMITS.slots) }),
  withFields('events', { from: eventNumberSchema, count }),
  // Finds up to `limit` matching events, searching backward from `before`, or from the displayed event if it is null.
  withFields('find-events', { filter, before: v.nullable(eventNumberSchema), limit: count }),
  // Explains the state of a cell, node or client at the displayed event.
  withFields('why', {
    question: v.variant('kind', [
      v.object({ kind: v.literal('slot'), slot, node: v.nullable(nodeIdSchema) }),
      v.object({ kind: v.literal('node'), node: nodeIdSchema }),
      v.object({
        kind: v.literal('client'),
        client: integer(USER_CLIENT_ID, 100_000),
        command: v.exactOptional(v.object({ session: integer(0, Number.MAX_SAFE_INTEGER), sequence: integer(0, 1_000_000_000) })),
      }),
    ]),
  }),
  withFields('stored-record', { node: nodeIdSchema, lsn: integer(1, 1_000_000_000) }),
  withFields('stored-rows', { node: nodeIdSchema, from: integer(0, 1_000_000_000), count }),
  // Returns the current branch's messages, syncs and events between `from` and `to`, for the space-time diagram. If there are too many,
  // returns those around `about`. A newer request cancels a pending one, which replies null.
  withFields('space-time', { from: microsSchema, to: microsSchema, about: microsSchema, heartbeats: v.boolean() }),
  // Returns the details of a message in the current branch, whether or not it is still in flight.
  withFields('past-flight', { flight: integer(0, 1_000_000_000), sentBy: eventNumberSchema }),
  withFields('switch-branch', { branch }),
  withFields('rename-branch', { branch, name: shortText }),
  // Removes a branch and its descendants.
  withFields('remove-branch', { branch }),
  // Restores the most recently removed branches.
  withoutFields('restore-branches'),
  // Compares two branches, reporting progress in `comparing` messages. A new request cancels a pending one.
  withFields('compared-branches', { branches: v.strictTuple([branch, branch]) }),
  // Adds an externally computed history as a branch that forks after `event`. It runs up to event `tip` and is shown from the fork.
  withFields('add-branch', {
    branch,
    event: eventNumberSchema,
    name: shortText,
    journal: v.pipe(v.array(journalEntrySchema), v.maxLength(REQUEST_LIMITS.journal)),
    tip: eventNumberSchema,
  }),
  withoutFields('undo'),
  withFields('about', { title: runTitle, author: authorSchema, notes: runNotesSchema, privateNotes: v.exactOptional(runNotesSchema) }),
  withFields('submit-code', { submittedCode: submittedCodeSchema }),
  // Sets the notation for which the worker writes its sentences.
  withFields('display-notation', { notation: notationSchema }),
  // Replaces the run's notation. An empty line removes it.
  withFields('notation', { notation: notationSchema }),
  // Sets whether the lecture shows all steps or only the bookmarked ones. Also adds any `bookmarks`, in the same transaction.
  withFields('lecture', { lecture: lectureSchema, bookmarks: v.optional(v.array(bookmarkSchema)) }),
  // Makes the selected steps of the current branch the lecture.
  withFields('move-lecture', { to: v.optional(lectureEndSchema) }),
  withFields('store-lecture-end', { session: v.string() }),
  // Adds a bookmark, or replaces the bookmark at that step.
  withFields('put-bookmark', { bookmark: bookmarkSchema }),
  withFields('remove-bookmark', { ...v.pick(bookmarkSchema, ['step', 'substep']).entries, branch, event: eventNumberSchema }),
  // Checks whether the client history up to the displayed event is linearizable (invariant I10).
  withoutFields('check-history'),
  // Returns the current branch's metrics over time, up to its last event.
  withoutFields('trend'),
  // Exports the run up to the displayed event as an assignment file, with the question and goals in a bookmark at that event.
  withFields('assignment', { title: bookmarkSchema.entries.title, text: bookmarkSchema.entries.text }),
  // Reports which goals were met on the displayed branch after event `from` and by virtual time `by`.
  withFields('goals', { goals: v.pipe(v.array(shortText), v.maxLength(100)), from: eventNumberSchema, by: v.nullable(microsSchema) }),
  // Returns the digest of the displayed state, for tests and the console.
  withoutFields('digest'),
  // The page has rendered the last UI update and is ready for the next.
  withoutFields('painted'),
]);

type DeepReadonly<T> = T extends number | string | boolean | null | undefined ? T : { readonly [Key in keyof T]: DeepReadonly<T[Key]> };

export type EngineRequest = DeepReadonly<v.InferOutput<typeof requestSchema>>;

/** Returns the validated request, or an error naming the invalid field, its value and the expected value. */
export function validateEngineRequest(message: unknown): Result<EngineRequest> {
  return validateWithSchema(requestSchema, 'The request', message);
}

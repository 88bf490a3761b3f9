// Read-only handlers for events, slots, stored rows, recoveries, metrics, the digest, the client history, assignments and the space-time
// diagram. Events are recovered by replay.
import { formatAddress, formatDigest, notate, titleToFileName, removeGuards, type NodeId } from '../../base/index.ts';
import type { Moment } from '../../core/history/moment.ts';
import { replayEventRange } from '../../core/history/searching.ts';
import { TrendCollector } from '../../core/metrics/trend.ts';
import type { DescribedEvent } from '../../core/narration/described-event.ts';
import { diskRowsAtRecovery, recoveredNodes } from '../../core/narration/recovery.ts';
import { parseCondition } from '../../core/scenario/condition.ts';
import { GoalTracker, type TrackedGoal } from '../../core/scenario/goal-tracker.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../../core/sim/index.ts';
import { writeTrace } from '../../core/trace/trace-writer.ts';
import { digestAfterReplay, truncatedRunDigests, truncateRun } from '../../core/trace/truncate-run.ts';
import { toMessageFrame } from '../../core/view/project-flight.ts';
import { protocolPresentationOf } from '../../core/trace/protocol-presentation.ts';
import { loadProtocols } from '../engines/load-protocols.ts';
import type { RunStore } from '../storage/persistent-store.ts';
import { encodeStoredRow } from '../storage/row-codec.ts';
import type { StoredRow } from '../storage/run-database.ts';
import { describeEventWithViolation } from './describe-checked-event.ts';
import { queueQuery, type RequestHandlerMap } from './handler-context.ts';
import type { LiveRun } from './live-run.ts';
import type { EngineReplies, EventFilter } from './protocol.ts';
import { unwrapOrReject, UserFacingError } from './rejected-error.ts';
import { collectSpaceTimeData } from './space-time-query.ts';
import { loadDeferredCode } from './load-deferred-code.ts';

/** Real-time budget for one search request, after which it returns partial results. */
const SEARCH_BUDGET_MS = 120;
/** Events searched between deadline checks. */
const SEARCH_BATCH_EVENTS = 300;
/** Rows read per batch when comparing disks with the store. */
const COMPARE_BATCH_ROWS = 2000;
/** Maximum events searched, after a message is sent, for its delivery or loss. */
const MAX_DELIVERY_SEARCH = 20_000;

export const queryHandlers = {
  view: (context, { firstSlot, slots }) => {
    context.sender.view = { firstSlot, slots };
    context.sender.changed(false);
  },

  why: (context, { question }) =>
    queueQuery(context, async ({ timeline, steps }) => {
      if (question.kind !== 'client' && (question.node ?? 1) > timeline.shown.world.nodes.length)
        throw new UserFacingError('There is no such node in this cluster.');
      const { answerWhy } = await loadDeferredCode();
      return answerWhy(steps.inquiry(), question);
    }),

  'slot-detail': (context, { slot }) =>
    queueQuery(context, async ({ steps }) => {
      const { answerWhy } = await loadDeferredCode();
      const { headline, sentences } = answerWhy(steps.inquiry(), { kind: 'slot', slot, node: null }).state;
      return { lines: [headline, ...sentences] };
    }),

  events: (context, { from, count }) =>
    queueQuery(context, async ({ timeline }) => {
      const found: DescribedEvent[] = [];
      await context.queue.drive(
        replayEventRange(timeline, from, count, (record, moment) => found.push(describeEventWithViolation(record, moment))),
      );
      return found;
    }),

  /** Finds events that match a filter, newest first. */
  'find-events': (context, { filter, before, limit }) =>
    queueQuery(context, async ({ timeline: t }) => {
      const match = makeEventMatcher(filter);
      const until = context.deps.now() + SEARCH_BUDGET_MS;
      const requestsAtStart = context.interactiveRequests;
      const found: DescribedEvent[] = [];
      const top = Math.min(before ?? t.shown.event, t.tipEvent);
      let end = top;
      while (
        end > 0 &&
        found.length < limit &&
        context.deps.now() < until &&
        (context.interactiveRequests === requestsAtStart || end === top)
      ) {
        const start = Math.max(t.keyframeBefore(end), end - SEARCH_BATCH_EVENTS);
        const batch: DescribedEvent[] = [];
        await context.queue.drive(
          replayEventRange(t, start, end - start, (record, moment) => {
            const described = match(record, moment);
            if (described !== null) batch.push(described);
          }),
        );
        found.push(...batch.reverse());
        end = start;
      }
      const results = found.slice(0, limit);
      const back = results.length < found.length ? results.at(-1)!.event : end;
      return { events: results, searchedBackTo: back, done: back === 0 };
    }),

  /** Returns the stored rows, followed by rows that are only in the disk's write cache. They are those of the tip, unless `atPlayhead` is set. */
  'stored-rows': (context, { node, from, count, atPlayhead = false }) =>
    queueQuery(context, async (run) => {
      const { store } = run.recorder;
      const { shown, live } = run.timeline;
      // The store has only the rows of the tip. Replay reproduces those of an earlier moment.
      if (atPlayhead && shown.event !== live.event) return { kind: store.kind, ...encodeDiskRows(shown.world, node, from, count) };
      const stored = store.counts().rowsOf[node - 1] ?? 0;
      const rows = await store.rows(node, from, count);
      const cached = cachedRows(run, node);
      const first = Math.max(0, from - stored);
      return {
        kind: store.kind,
        total: stored + cached.length,
        rows: [
          ...rows.map(({ lsn, text, sum }) => ({ lsn, text, sum, synced: true })),
          ...cached.slice(first, first + count - rows.length).map(({ lsn, text, sum }) => ({ lsn, text, sum, synced: false })),
        ],
      };
    }),

  trend: async (context) => {
    const { branch, tip, tipAt, observer } = await context.trend.toTip(context, () => new TrendCollector());
    return { branch, event: tip, at: tipAt, ...observer.series() };
  },

  digest: (context) =>
    queueQuery(context, async ({ timeline, recorder }) => {
      await recorder.commitAtTip(timeline);
      const { world, event } = timeline.shown;
      return { digest: formatDigest(world.digest()), event, disksMatchStore: await disksMatch(timeline.live.world, recorder.store) };
    }),

  /** Describes how a node recovered from its disk by replaying the event on a copy of the state. Read-only. */
  recovery: (context, { node, event, from, count }) =>
    queueQuery(context, async ({ timeline }) => {
      await loadProtocols();
      if (event >= timeline.tipEvent)
        throw new UserFacingError(`There is no event ${event} in this branch; expected one below ${timeline.tipEvent}.`);
      const moment = timeline.momentAt(event);
      const before = moment.world.clone();
      const record = moment.step(timeline.current.journal)!;
      if (!recoveredNodes(nodeStateReaderOf(before).common(record)).includes(node))
        throw new UserFacingError(`${formatAddress(node)} does not recover from its disk at event ${event}.`);
      const after = moment.world.node(node);
      const steps = protocolPresentationOf(before.config).describeRecovery(diskRowsAtRecovery(before, record, node), after, record);
      return { at: record.at, total: steps.length, steps: steps.slice(from, from + count) };
    }),

  'check-history': (context) =>
    queueQuery(context, async ({ timeline }) => {
      const { checkHistory } = await loadDeferredCode();
      return context.queue.drive(checkHistory(timeline));
    }),

  assignment: (context, { title, text }) =>
    queueQuery(context, ({ timeline }) => {
      const { shown, current } = timeline;
      const run = truncateRun(timeline.run(), current.id, shown.event, { title, text });
      // An assignment made from a student's variant must not carry that student's ID, which is part of the digest.
      const { student, ...header } = run.header;
      const digest = student === undefined ? shown.world.digest() : digestAfterReplay(header, run.journal.get(run.current)!, shown.event);
      return {
        name: `${titleToFileName(title)}.synod.json`,
        text: writeTrace({ ...run, header }, truncatedRunDigests(digest, shown.event)),
        event: shown.event,
      };
    }),

  goals: async (context, { goals, from, by }) => {
    const parseGoal = (text: string): TrackedGoal => ({ text, condition: unwrapOrReject(parseCondition(text)) });
    const makeTracker = (): GoalTracker => new GoalTracker(goals.map(parseGoal), from, by);
    const { branch, observer } = await context.goals.toTip(context, makeTracker, JSON.stringify([goals, from, by]));
    return { branch, goals: observer.state };
  },

  /** Returns the diagram data for a time range, or null if a newer request superseded this one. */
  'space-time': async (context, request) => {
    const generation = ++context.spaceTimeGeneration;
    const job = await queueQuery(context, ({ timeline }) => ({
      branch: timeline.current.id,
      work: context.spaceTimeGeneration === generation ? collectSpaceTimeData(timeline, request) : null,
    }));
    if (job.work === null) return null;
    const slice = context.queue.slice();
    for (;;) {
      const step = job.work.next();
      if (step.done === true) return { ...step.value, branch: job.branch };
      if (slice.over()) await slice.pause();
      if (context.spaceTimeGeneration !== generation) return null;
    }
  },

  'past-flight': (context, { flight, sentBy }) =>
    queueQuery(context, ({ timeline: t }) => {
      if (sentBy >= t.tipEvent) throw new UserFacingError(`There is no event ${sentBy} in this branch; expected one below ${t.tipEvent}.`);
      const moment = t.momentAt(sentBy);
      const { journal } = t.current;
      const found = moment.step(journal)!.sent.find((f) => f.id === flight);
      if (found === undefined) throw new UserFacingError(`Event ${sentBy} does not send message ${flight}.`);
      const sent = toMessageFrame(moment.world, found);
      for (let n = 0; n < MAX_DELIVERY_SEARCH && moment.event < t.tipEvent; n++) {
        const { happening: h, worldNotes, number, at } = moment.step(journal)!;
        // A message for a paused node stays in the network, where a cut can still lose it.
        const isDeferred = worldNotes.some((w) => w.kind === 'deferred');
        const endsHere = (h.kind === 'deliver' || h.kind === 'lose') && h.flight.id === flight && !isDeferred;
        const dropped = worldNotes.some((w) => w.kind === 'dropped' && w.flight.id === flight);
        if (endsHere || dropped) return { flight: sent, ended: { event: number, at, lost: dropped || h.kind === 'lose' } };
      }
      return { flight: sent, ended: null };
    }),
} satisfies Partial<RequestHandlerMap>;

// Returns a function that describes an event if it matches the filter. The actor is checked first because describing an event is expensive.
function makeEventMatcher(filter: EventFilter): (record: AnyEventRecord, moment: Moment) => DescribedEvent | null {
  const text = filter.text.trim().toLowerCase();
  const contains = (description: string): boolean => description.toLowerCase().includes(text);
  return (record, moment) => {
    if (filter.actor !== 0 && record.actor !== filter.actor) return null;
    const d = describeEventWithViolation(record, moment);
    if (filter.notableOnly && d.interest === 'routine') return null;
    if (filter.topics.length > 0 && !d.topics.some((t) => filter.topics.includes(t))) return null;
    if (text !== '' && !contains(removeGuards(d.text)) && !contains(notate(d.text)) && d.command.toLowerCase() !== text) return null;
    return d;
  };
}

function cachedRows({ timeline }: LiveRun, node: NodeId): StoredRow[] {
  const disk = timeline.live.world.nodes[node - 1]?.disk;
  if (disk === undefined) return [];
  const rows: StoredRow[] = [];
  for (let i = disk.durable; i < disk.rows.length; i++)
    rows.push(encodeStoredRow(node - 1, disk.rows.get(i - 1)?.lsn ?? 0, disk.rows.get(i)!));
  return rows;
}

function encodeDiskRows(world: AnyWorld, node: NodeId, from: number, count: number): Omit<EngineReplies['stored-rows'], 'kind'> {
  const disk = world.nodes[node - 1]?.disk;
  if (disk === undefined) return { total: 0, rows: [] };
  const rows = [];
  for (let i = from; i < Math.min(disk.rows.length, from + count); i++) {
    const { lsn, text, sum } = encodeStoredRow(node - 1, disk.rows.get(i - 1)?.lsn ?? 0, disk.rows.get(i)!);
    rows.push({ lsn, text, sum, synced: i < disk.durable });
  }
  return { total: disk.rows.length, rows };
}

/** Returns whether every disk's durable rows match the stored rows in text and checksum. */
async function disksMatch(world: AnyWorld, store: RunStore): Promise<boolean> {
  for (const { id, disk } of world.nodes) {
    if ((store.counts().rowsOf[id - 1] ?? 0) !== disk.durable) return false;
    for (let from = 0; from < disk.durable; from += COMPARE_BATCH_ROWS) {
      const stored = await store.rows(id, from, COMPARE_BATCH_ROWS);
      for (const [i, row] of stored.entries()) {
        if (from + i >= disk.durable) return false; // Rows stored beyond the simulated disk's rows mean that another tab is still writing.
        const expected = encodeStoredRow(id - 1, disk.rows.get(from + i - 1)?.lsn ?? 0, disk.rows.get(from + i)!);
        if (row.lsn !== expected.lsn || row.text !== expected.text || row.sum !== expected.sum) return false;
      }
    }
  }
  return true;
}

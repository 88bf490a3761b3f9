// Read-only handlers for events, slots, stored rows and the digest. Events are recovered by replay.
import { printDigest } from '../../base/digest.ts';
import type { EventNumber, NodeId } from '../../base/units.ts';
import type { Moment } from '../../core/history/moment.ts';
import { replay } from '../../core/history/searching.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import type { AnyWorld } from '../../core/sim/world.ts';
import { storeRow } from '../storage/rows.ts';
import type { Store } from '../storage/store.ts';
import type { DescribedEvent } from '../../core/narration/described.ts';
import { viewOf } from '../../core/view/protocol-view.ts';
import { looking } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import type { LiveRun } from './live-run.ts';
import type { EventFilter, Replies } from './protocol.ts';
import { inWords } from './words.ts';

/** Real-time budget for one search request, after which it returns partial results. */
const SEARCH_MILLIS = 120;
/** Events searched between deadline checks. */
const EVENTS_AT_ONCE = 300;
/** Rows read per batch when comparing disks with the store. */
const ROWS_AT_ONCE = 2000;

export const view: Handler<'view'> = (context, { firstSlot, slots }) => {
  context.sender.view = { firstSlot, slots };
  context.sender.changed(false);
  return Promise.resolve(null);
};

export const slotDetail: Handler<'slot-detail'> = (context, { slot }) =>
  looking(context, ({ timeline }) => viewOf(timeline.shown.world).slot(timeline.shown.world, slot, timeline.shown.checks));

export const events: Handler<'events'> = (context, { from, count }) =>
  looking(context, async ({ timeline }) => {
    const found: DescribedEvent[] = [];
    await context.queue.drive(replay(timeline, from, count, (record, moment) => found.push(inWords(record, moment))));
    return found;
  });

/** Finds events that match a filter, newest first. */
export const findEvents: Handler<'find-events'> = (context, { filter, before, limit }) =>
  looking(context, ({ timeline }) => search(context, timeline, filter, before ?? timeline.shown.event, limit));

async function search(
  context: HandlerContext,
  t: Timeline,
  filter: EventFilter,
  before: EventNumber,
  limit: number,
): Promise<Replies['find-events']> {
  const fits = makeFits(filter);
  const until = context.deps.now() + SEARCH_MILLIS;
  const { heard } = context;
  const found: DescribedEvent[] = [];
  const top = Math.min(before, t.tipEvent);
  let end = top;
  while (end > 0 && found.length < limit && context.deps.now() < until && (context.heard === heard || end === top)) {
    const start = Math.max(t.keyframeBefore(end), end - EVENTS_AT_ONCE);
    const here: DescribedEvent[] = [];
    await context.queue.drive(
      replay(t, start, end - start, (record, moment) => {
        const described = fits(record, moment);
        if (described !== null) here.push(described);
      }),
    );
    found.push(...here.reverse());
    end = start;
  }
  const kept = found.slice(0, limit);
  const back = kept.length < found.length ? kept.at(-1)!.event : end;
  return { events: kept, searchedBackTo: back, done: back === 0 };
}

// Returns a function that describes an event if it matches the filter. The actor is checked first because describing an event is expensive.
function makeFits(filter: EventFilter): (record: AnyRecord, moment: Moment) => DescribedEvent | null {
  const text = filter.text.trim().toLowerCase();
  return (record, moment) => {
    if (filter.actor !== 0 && record.actor !== filter.actor) return null;
    const d = inWords(record, moment);
    if (filter.notableOnly && d.interest === 'routine') return null;
    if (filter.topics.length > 0 && !d.topics.some((t) => filter.topics.includes(t))) return null;
    if (text !== '' && !d.text.toLowerCase().includes(text) && d.command.toLowerCase() !== text) return null;
    return d;
  };
}

/** Returns the stored rows, followed by rows that are only in the disk's write cache. */
export const storedRows: Handler<'stored-rows'> = (context, { node, from, count }) =>
  looking(context, async (run) => {
    const { store } = run.recorder;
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
  });

function cachedRows({ timeline }: LiveRun, node: NodeId): ReturnType<typeof storeRow>[] {
  const disk = timeline.live.world.nodes[node - 1]?.disk;
  if (disk === undefined) return [];
  const rows: ReturnType<typeof storeRow>[] = [];
  for (let i = disk.durable; i < disk.rows.length; i++) rows.push(storeRow(node - 1, disk.rows.get(i - 1)?.lsn ?? 0, disk.rows.get(i)!));
  return rows;
}

export const digest: Handler<'digest'> = (context) =>
  looking(context, async ({ timeline, recorder }) => {
    await recorder.keep(timeline);
    const { world, event } = timeline.shown;
    return { digest: printDigest(world.digest()), event, disksMatchStore: await disksMatch(timeline.live.world, recorder.store) };
  });

/** Returns whether every disk's durable rows match the stored rows in text and checksum. */
async function disksMatch(world: AnyWorld, store: Store): Promise<boolean> {
  for (const { id, disk } of world.nodes) {
    if ((store.counts().rowsOf[id - 1] ?? 0) !== disk.durable) return false;
    for (let from = 0; from < disk.durable; from += ROWS_AT_ONCE) {
      const stored = await store.rows(id, from, ROWS_AT_ONCE);
      for (const [i, row] of stored.entries()) {
        if (from + i >= disk.durable) return false; // Another tab is still writing.
        const own = storeRow(id - 1, disk.rows.get(from + i - 1)?.lsn ?? 0, disk.rows.get(from + i)!);
        if (row.lsn !== own.lsn || row.text !== own.text || row.sum !== own.sum) return false;
      }
    }
  }
  return true;
}

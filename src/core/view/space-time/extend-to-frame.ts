// During playback the space-time diagram lags behind the current view data, so this module extends it with the latest messages, disk syncs
// and node states. A message no longer in flight is assumed delivered.
import type { MessageViewModel, Frame, NodeViewModel } from '../frame.ts';
import { isSameNodeState, type DiagramMessage, type DiagramDiskSync, type SpaceTimeData, type NodeStateSpan } from './model.ts';

/** Extends the diagram data to time `frame.at`, unless it already reaches that time or its end was truncated. */
export function extendDiagramToPlayhead(s: SpaceTimeData, frame: Frame): SpaceTimeData {
  if (frame.event <= s.end || frame.at < s.to || s.leftOut.later) return s;
  const inFlight = new Map(frame.flights.map((f) => [f.id, f]));
  const known = new Set(s.flights.map((f) => f.id));
  const listsAllFlights = frame.flightCount <= frame.flights.length;
  const flights = s.flights.map((f) => (f.end === 'under way' && listsAllFlights && !inFlight.has(f.id) ? finishFlight(f, frame) : f));
  for (const f of frame.flights) if (!known.has(f.id) && (s.heartbeats || f.shape !== 'heartbeat')) flights.push(toPastFlight(f));
  return {
    ...s,
    to: frame.at,
    nodes: frame.nodes.map((n) => n.id),
    flights,
    stretches: [
      ...s.stretches.filter((x) => x.to < s.to),
      ...s.stretches.filter((x) => x.to >= s.to).flatMap((x) => extendNodeSpan(x, frame)),
    ],
    syncs: [...s.syncs.filter((x) => x.end !== 'under way'), ...frame.nodes.flatMap((n) => currentSync(n, s))],
  };
}

// Ends a message that is no longer in flight by guessing its outcome. The next diagram update corrects a wrong guess.
const finishFlight = (f: DiagramMessage, frame: Frame): DiagramMessage =>
  f.endsAt > frame.at ? { ...f, endsAt: frame.at, end: 'dropped' } : { ...f, end: f.endsAt < f.arrivesAt ? 'lost' : 'arrived' };

const toPastFlight = (f: MessageViewModel): DiagramMessage => ({
  ...f,
  endsAt: f.lostAt ?? f.arrivesAt,
  end: 'under way',
  endedBy: null,
});

function extendNodeSpan(x: NodeStateSpan, frame: Frame): NodeStateSpan[] {
  const n = frame.nodes.find((node) => node.id === x.node);
  if (n === undefined) return [x];
  const same = isSameNodeState(x, n);
  if (same || n.status === 'crashed') return [{ ...x, status: n.status, to: frame.at }];
  return [x, { node: n.id, from: x.to, to: frame.at, status: n.status, role: n.role, leader: n.leader, ballot: n.ballot }];
}

function currentSync({ id, disk }: NodeViewModel, s: SpaceTimeData): DiagramDiskSync[] {
  if (disk.sync === null) return [];
  const { began, dueAt, covers } = disk.sync;
  const known = s.syncs.find((x) => x.node === id && x.began === began);
  if (known !== undefined) return [{ ...known, endsAt: dueAt }];
  const unknownEvents = { writtenBy: null, beganBy: null, endedBy: null };
  const counts = { rows: covers - disk.synced, held: disk.heldCount };
  return [{ node: id, writtenAt: began, began, endsAt: dueAt, end: 'under way', ...counts, ...unknownEvents }];
}

// Collects the rows of the space-time diagram by replay.
import type { EventNumber } from '../../../base/index.ts';
import { MAX_DIAGRAM_ROWS, type DiagramExtent, type DiagramHistory } from '../../view/row-diagram/model.ts';
import type { StepIndex, StepSource } from '../step-index.ts';
import { RowCollector } from './row-collector.ts';
import { TrafficFilter } from './traffic-filter.ts';

/** A step can sum up earlier events, such as the loss of four messages. The replay starts this many events before a range's first step. */
const LEAD_IN_EVENTS = 64;

interface HistoryRequest extends DiagramExtent {
  readonly to: EventNumber;
  /** How far back from `to` the replay reaches at most. */
  readonly maxEvents: number;
}

/** Without `index`, all background traffic is omitted, even if a step is about it. */
export function collectHistory(source: StepSource, index: StepIndex | null, request: HistoryRequest): DiagramHistory {
  const { from = 0, to, maxEvents, includesBackground = false } = request;
  const start = Math.max(0, Math.min(from, to) - LEAD_IN_EVENTS, to - maxEvents);
  const moment = source.momentAt(start);
  const steps = [...(index?.between(start, to, 'whole') ?? [])];
  const filter = new TrafficFilter(steps, includesBackground);
  const collector = new RowCollector(moment, filter);
  let hasHeavyLoad = false;
  while (moment.event < to) {
    collector.step(source.journal);
    hasHeavyLoad ||= moment.load.isHeavy && moment.event >= (request.from ?? to);
  }

  // A step's `event` counts the executed events, so the step itself is about the event before it.
  const firstMessages = new Set(steps.flatMap(({ event, messages = [] }) => (event === from ? messages.map(({ id }) => id) : [])));
  const first = collector.rows.findIndex((row) => row.event >= from - 1 || (row.kind === 'message' && firstMessages.has(row.message.id)));
  const rows = first < 0 ? [] : collector.rows.slice(first);
  const flights = moment.world.flights();
  const omittedFlights = flights.flatMap((flight) => (filter.showsMessage(moment.world, flight) ? [] : flight.id));
  const repliesInFlight = flights.flatMap((flight) => {
    const answeredCommand = collector.messageRows.findAnsweredCommand(flight);
    return answeredCommand === undefined ? [] : { id: flight.id, answeredCommand };
  });
  return {
    rows: rows.slice(-MAX_DIAGRAM_ROWS),
    isRange: request.from !== undefined,
    isComplete: start <= Math.max(0, from - 1) && rows.length <= MAX_DIAGRAM_ROWS,
    omittedFlights,
    repliesInFlight,
    omitsBackground: filter.hasOmittedBackground,
    hasHeavyLoad,
  };
}

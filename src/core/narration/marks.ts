// Timeline markers for significant events. Violation markers are added by the code that runs the checks.
import { joinWords } from '../../base/words.ts';
import type { Note } from '../../protocols/paxos/algorithm/effects.ts';
import { nameOf } from '../../base/units.ts';
import { printBallot } from '../../protocols/paxos/algorithm/ballot.ts';
import type { WorldNote, AnyRecord } from '../sim/events.ts';
import type { Input } from '../sim/inputs.ts';
import { isHeartbeat } from '../sim/messages/table.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { readerOf } from '../sim/reader.ts';
import { termsOf, type Terms } from '../sim/terms.ts';
import type { AnyWorld } from '../sim/world.ts';
import type { TimelineMark } from './described.ts';
import { describeInput } from './say-input.ts';
import { messageNamed } from './say-message.ts';
import { recoveredNodes } from '../../protocols/paxos/presentation/say-recovery.ts';
import { entryNamed, names, slotsNamed } from './wording.ts';

/** Returns an event's markers, at most one per kind. `world` is the state after the event. */
export function marksOf(record: AnyRecord, world: AnyWorld): TimelineMark[] {
  const { number: event, at, actor } = record;
  const refused = record.worldNotes.some((n) => n.kind === 'refused');
  const found: [TimelineMark['kind'], string][] = [
    ...ofNotes(readerOf(world).common(record).notes, actor, termsOf(world.config)),
    ...ofHappening(record, refused),
  ];
  if (record.noteActors === null) found.push(...ofWorldNotes(record.worldNotes));
  return found.map(([kind, text]) => ({ event, at, kind, actor, text }));
}

function ofNotes(notes: readonly Note[], actor: number, t: Terms): [TimelineMark['kind'], string][] {
  const found: [TimelineMark['kind'], string][] = [];
  for (const n of notes) if (n.kind === 'lead') found.push(['election', `${nameOf(actor)} leads ${printBallot(n.ballot)}`]);
  for (const n of notes) {
    if (n.kind === 'install') found.push(['installed', t`${nameOf(actor)} installs ${nameOf(n.from)}’s checkpoint of slot ${n.index}`]);
    if (n.kind === 'configuration' && isFirst(notes)) found.push(['membership', t`Members from slot ${n.from} on: ${names(n.members)}`]);
    if (n.kind === 'membership' && n.stage === 'handed-over') found.push(['membership', t`${nameOf(actor)} hands over`]);
  }
  const proposed = notes.filter((n) => n.kind === 'propose');
  const filled = proposed.filter((n) => n.why === 'filled');
  const adopted = proposed.filter((n) => n.why === 'adopted');
  if (filled.length > 0) found.push(['filled', t(`No-op in ${slotsNamed(filled.map((n) => n.slot))}`)]);
  if (adopted.length > 0)
    found.push([
      'adopted',
      `Adopted: ${joinWords(
        adopted.map((n) => `${entryNamed(n.entry)} in slot ${n.slot}`),
        3,
      )}`,
    ]);
  return found;
}

// Every node applies the entry, but only the node that first saw it chosen creates a marker.
const isFirst = (notes: readonly Note[]): boolean => notes.some((n) => n.kind === 'chosen' && n.how === 'quorum');

function ofWorldNotes(notes: readonly WorldNote<AnyProtocol>[]): [TimelineMark['kind'], string][] {
  const found: [TimelineMark['kind'], string][] = [];
  for (const n of notes) {
    if (n.kind === 'crashed')
      found.push(['crash', notes.some((x) => x.kind === 'disk-full') ? `n${n.node} stops: its disk is full` : `n${n.node} crashes`]);
    if (n.kind === 'dropped') found.push(['lost', `${messageNamed(n.flight.message, n.flight.from)} to ${nameOf(n.flight.to)} dropped`]);
  }
  return found;
}

function ofHappening(record: AnyRecord, refused: boolean): [TimelineMark['kind'], string][] {
  const h = record.happening;
  if (h.kind === 'lose' && h.why === 'loss' && !isHeartbeat(h.flight.message))
    return [['lost', `${messageNamed(h.flight.message, h.flight.from)} to ${nameOf(h.flight.to)} lost`]];
  if (h.kind !== 'input' || refused) return [];
  const kind = h.input.kind === 'free-disk' && recoveredNodes(record).length === 0 ? 'input' : INPUT_MARKS[h.input.kind];
  return kind === null ? [] : [[kind, describeInput(h.input)]];
}

/** Marker kind for each input. Null if there is none, or the resulting notes produce it. */
const INPUT_MARKS: Readonly<Record<Input['kind'], TimelineMark['kind'] | null>> = {
  set: 'input',
  'set-node-sync': 'input',
  crash: null,
  restart: 'restart',
  pause: 'input',
  resume: 'input',
  'lose-disk': 'input',
  damage: 'input',
  partition: 'cut',
  cut: 'cut',
  mend: 'healed',
  isolate: 'cut',
  heal: 'healed',
  drop: null,
  delay: 'input',
  duplicate: 'input',
  hold: 'input',
  deliver: null,
  command: 'input',
  campaign: 'input',
  transfer: 'input',
  stall: 'input',
  'fill-disk': 'input',
  'free-disk': 'restart',
  'battery-failure': 'input',
  'add-node': 'membership',
  reconfigure: 'input',
  'cancel-reconfigure': 'input',
  'power-failure': 'power-failure',
  'go-on': 'input',
};

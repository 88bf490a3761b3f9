// Screen reader announcements for a run. While paused, the last event is announced. Playback is too fast for that, so only chosen slots,
// inputs and faults are. Leader changes are always announced.
import { termsOf } from '../../core/sim/terms.ts';
import { bookmarkAt } from '../../ui/state/bookmarks-on-way.ts';
import type { Selection } from '../../ui/state/choices.ts';
import type { RunState } from '../../ui/state/run-state.ts';
import { say } from '../../ui/state/speech.ts';
import type { TimelineMark } from '../../core/narration/described.ts';
import { arrivalOrder } from '../../core/view/flights.ts';
import type { Frame } from '../../core/view/frame.ts';
import { flightWords, nodeSentence } from '../../core/view/stage-text.ts';
import { ballotName } from '../../core/view/words.ts';
import { formatSpeed } from '../../ui/kit/format.ts';
import { sayNow } from '../../ui/panels/start/say-now.ts';

export type Told = Pick<RunState, 'frame' | 'run' | 'playing' | 'speed'>;

/** Slots are chosen constantly, so announcements of them alone are throttled to this interval. */
const BETWEEN_CHOICES_MILLIS = 8_000;
/** Maximum timeline markers announced individually. Earlier ones are only counted. */
const MOST_TOLD = 3;

/** Already announced state: the run and branch, the leader, the highest chosen slot and the event of the last marker. */
const known = { way: '', leader: '', chosen: 0, mark: -1 };
const latest: { told: Told | null } = { told: null };

export function hearRun(now: Told, before: Told): void {
  latest.told = now;
  const { frame, run, playing } = now;
  if (frame === null) return;
  const way = `${run?.session ?? ''} ${run?.branches.find((b) => b.current)?.id ?? ''}`;
  const moved = frame.event !== before.frame?.event;
  if (way !== known.way || (moved && !playing && !before.playing)) Object.assign(known, { way, mark: frame.event - 1 });
  if (now.speed !== before.speed && frame === before.frame) say('act', `Speed ${formatSpeed(now.speed)}.`, { key: 'speed' });
  if (playing !== before.playing && before.frame !== null) say('moment', playing ? 'Playing.' : () => `Paused. ${momentNow()}`);
  else if (!playing && moved) say('moment', momentNow);
  if (leaderOf(frame) !== known.leader) say('leader', leaderNow);
  if (frame.log.commitIndex > known.chosen) {
    if (playing) say('chosen', chosenNow, { patience: BETWEEN_CHOICES_MILLIS });
    else if (frame.event > (before.frame?.event ?? 0) + 1) say('chosen', chosenNow);
    else if (moved) known.chosen = frame.log.commitIndex;
  } else known.chosen = frame.log.commitIndex;
  if (playing && marksSince(now).length > 0) say('act', marksNow);
}

const leaderOf = ({ leader }: Frame): string =>
  leader === null ? 'Nobody leads.' : `n${leader.node} leads ${ballotName(leader.ballot.text)}.`;

/** Whether the current event's description already contains the text. */
function isInSentence(words: string): boolean {
  const { frame, playing } = latest.told!;
  return !playing && frame!.sentence.includes(words);
}

function leaderNow(): string {
  const { leader } = latest.told!.frame!;
  const words = leaderOf(latest.told!.frame!);
  if (words === known.leader) return '';
  known.leader = words;
  return leader !== null && isInSentence(`n${leader.node} leads ${leader.ballot.text}`) ? '' : words;
}

function chosenNow(): string {
  const { log, config } = latest.told!.frame!;
  const t = termsOf(config);
  const first = known.chosen + 1;
  const last = log.commitIndex;
  known.chosen = last;
  if (first > last) return '';
  if (first < last) return t`Slots ${first} to ${last} are chosen.`;
  const what = log.truth[last - log.first]?.text ?? '';
  return isInSentence(t`slot ${last}`) ? '' : t`Slot ${last} is chosen${what === '' ? '' : `: ${what}`}.`;
}

function momentNow(): string {
  const { frame, run } = latest.told!;
  const sentence = sayNow(frame!, false);
  const bookmark = run === null || run.bookmarks.length === 0 ? undefined : bookmarkAt(run, frame!.event);
  if (bookmark === undefined) return sentence;
  // Strip an assignment's raw goal conditions. The assignment sheet presents them in prose.
  return `Bookmark: ${bookmark.title}. ${bookmark.text.replace(/^(goal|by) .*$/gm, '').trim()} ${sentence}`;
}

function marksNow(): string {
  const marks = marksSince(latest.told!);
  known.mark = marks.at(-1)?.event ?? known.mark;
  const before = marks.length - MOST_TOLD;
  return `${before > 0 ? `${before} other events, then: ` : ''}${marks.slice(-MOST_TOLD).map(sayMark).join(' ')}`;
}

/** Unannounced markers before the playhead. During a replay, the run also contains later markers. */
const marksSince = ({ run, frame }: Told): readonly TimelineMark[] =>
  run?.marks.filter((m) => m.event > known.mark && m.event < frame!.event && isTold(m)) ?? [];

/** Elections are announced separately. Lost messages are announced only if the user dropped them. */
const isTold = ({ kind, text }: TimelineMark): boolean => kind !== 'election' && (kind !== 'lost' || text.endsWith(' dropped'));

const ACTS: readonly TimelineMark['kind'][] = ['input', 'cut', 'healed', 'restart', 'power-failure'];

/** User actions are labeled as commands, such as "Restart n1", so they get a "Done:" prefix. */
const sayMark = ({ kind, text }: TimelineMark): string => `${ACTS.includes(kind) ? 'Done: ' : ''}${text.replace(/\.$/, '')}.`;

/** Announces a selection made by keyboard while focus is elsewhere. */
export function hearSelection(selection: Selection): void {
  say('selection', () => saySelection(selection, latest.told?.frame ?? null));
}

function saySelection(selection: Selection, frame: Frame | null): string {
  if (selection.kind === 'node') {
    const node = frame?.nodes.find((n) => n.id === selection.node);
    return node === undefined ? '' : `Selected: ${nodeSentence(node)}`;
  }
  if (selection.kind !== 'flight' || frame === null) return '';
  const order = arrivalOrder(frame.flights);
  const place = order.findIndex((f) => f.id === selection.flight);
  return place === -1 ? '' : `Selected: ${flightWords(order[place]!)}. Message ${place + 1} of ${order.length}.`;
}

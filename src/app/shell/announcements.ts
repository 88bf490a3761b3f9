// Screen reader announcements for a run. Each step is announced once, and between steps a paused run announces its last event. Speech is
// slower than playback, so a headline is announced when its step appears, and the sentences only if speech has caught up. Playback without
// steps announces only chosen slots, inputs, faults and leader changes.
import { findCurrentBookmark, getCurrentBookmark, isHiddenByQuestion } from '../../ui/state/lecture/open-question.ts';
import { isUnguided, useSequenceGuide } from '../../ui/state/playback/sequence-guide.ts';
import { useUiState, type SelectedItem } from '../../ui/state/ui-state.ts';
import { useRunState, type RunState } from '../../ui/state/engine/run-state.ts';
import { MAX_HEADLINE_BACKLOG_MS, isSpeaking, postponeSpeech, queueAnnouncement } from '../../ui/state/page/announcements.ts';
import type { TimelineMarker } from '../../core/narration/described-event.ts';
import { sortByArrival } from '../../core/view/flight-motion.ts';
import type { Frame } from '../../core/view/frame.ts';
import { describeInFlightMessage, describeNodeFrame } from '../../core/view/describe-cluster.ts';
import { captionKeyOf, explainFrame, type FrameExplanation } from '../../ui/panels/guided/explain-frame.ts';
import { termsOf } from '../../core/sim/protocol/protocol-catalog.ts';
import { capitalize, nodeName, notateProse, pluralize } from '../../base/index.ts';
import { formatSpeedChoice } from '../../ui/state/playback/speed.ts';
import { selectStoryHint } from '../../ui/state/playback/story-hint.ts';
import { captionOf, hasPlayheadMoved } from '../../core/view/board/sequence.ts';
import { getPermissions } from '../../ui/state/page/permissions.ts';

export type AnnouncedRunState = Pick<RunState, 'frame' | 'run' | 'playing' | 'speed' | 'tempo'>;

/** Slots are chosen constantly, so announcements that report only chosen slots are throttled to this interval. */
const CHOSEN_THROTTLE_MS = 8_000;
/** Maximum timeline markers announced individually. Earlier ones are only counted. */
const MAX_MARKERS_ANNOUNCED = 3;
/** At a high speed, even headlines appear faster than they can be spoken. Those before this many are only counted. */
const MAX_HEADLINES_ANNOUNCED = 12;

/**
 * State last announced to screen readers: run and branch, leader, highest chosen slot, and last timeline marker's event. `headline` is the
 * key of the latest step whose headline is spoken or pending, and `step` that of the latest step whose sentences are spoken.
 */
const announced = { branch: '', headline: '', step: '', leader: '', chosen: 0, mark: -1 };
/** The headlines that playback has shown and that are not yet spoken, by the key of their step, oldest first. */
const pendingHeadlines = new Map<string, string>();
const latest: { state: AnnouncedRunState | null } = { state: null };

export function announceRunChange(now: AnnouncedRunState, before: AnnouncedRunState): void {
  latest.state = now;
  const { frame, run, playing } = now;
  if (run?.session !== before.run?.session) {
    pendingHeadlines.clear();
    postponeSpeech();
  }
  if (frame === null) return;
  const branchKey = `${run?.session ?? ''} ${run?.branches.find((b) => b.current)?.id ?? ''}`;
  const moved = hasPlayheadMoved(before.frame, frame);
  const isNewOpening = frame.openingCaption !== undefined && before.frame?.openingCaption?.title !== frame.openingCaption.title;
  if (branchKey !== announced.branch || (moved && !playing && !before.playing))
    Object.assign(announced, { branch: branchKey, headline: '', step: '', mark: frame.event - 1 });
  if (formatSpeedChoice(now) !== formatSpeedChoice(before) && frame === before.frame)
    queueAnnouncement('act', `Speed ${formatSpeedChoice(now)}.`, { key: 'speed' });
  if (playing !== before.playing && before.frame !== null)
    queueAnnouncement('moment', playing ? 'Playing.' : () => `Paused. ${eventAnnouncement()}`);
  else if (!playing && (moved || isNewOpening)) queueAnnouncement('moment', eventAnnouncement);
  if (captionKeyOf(frame) !== '') {
    if (playing && captionKeyOf(frame) !== announced.headline && !isHiddenByQuestion('explanation')) {
      Object.assign(announced, { headline: captionKeyOf(frame), step: '' });
      pendingHeadlines.set(announced.headline, currentCaption().headline);
      queueAnnouncement('moment', playbackAnnouncement, { key: 'step', maxBacklogMs: MAX_HEADLINE_BACKLOG_MS });
    }
    // The captions already announce leaders, chosen slots and faults.
    Object.assign(announced, { leader: describeLeader(frame), chosen: frame.log.commitIndex, mark: frame.event - 1 });
    return;
  }
  if (describeLeader(frame) !== announced.leader && !useUiState.getState().hidesBallots) queueAnnouncement('leader', leaderAnnouncement);
  if (frame.log.commitIndex > announced.chosen) {
    if (playing) queueAnnouncement('chosen', chosenAnnouncement, { minGapMs: CHOSEN_THROTTLE_MS });
    else if (frame.event > (before.frame?.event ?? 0) + 1) queueAnnouncement('chosen', chosenAnnouncement);
    else if (moved) announced.chosen = frame.log.commitIndex;
  } else announced.chosen = frame.log.commitIndex;
  if (playing && pendingMarkers(now).length > 0) queueAnnouncement('act', markersAnnouncement);
}

const describeLeader = ({ leader, config }: Frame): string =>
  leader === null ? 'There is no leader.' : `${nodeName(leader.node)} leads ${termsOf(config).nameBallot(leader.ballot.text)}.`;

/** True if playback is paused and the displayed event's description already contains `phrase`. */
function isInEventDescription(phrase: string): boolean {
  const { frame, playing } = latest.state!;
  return !playing && frame!.sentence.includes(phrase);
}

function leaderAnnouncement(): string {
  const { leader } = latest.state!.frame!;
  const phrase = describeLeader(latest.state!.frame!);
  if (phrase === announced.leader) return '';
  announced.leader = phrase;
  return leader !== null && isInEventDescription(`${nodeName(leader.node)} becomes the leader`) ? '' : phrase;
}

function chosenAnnouncement(): string {
  const { log, config } = latest.state!.frame!;
  const t = termsOf(config);
  const first = announced.chosen + 1;
  const last = log.commitIndex;
  announced.chosen = last;
  if (first > last || isHiddenByQuestion('global-view')) return '';
  if (first < last) return `${capitalize(t.entry.plural)} ${first} to ${last} are ${t.choose.participle}.`;
  const entryText = log.truth[last - log.first]?.text ?? '';
  return isInEventDescription(`${t.slot.singular} ${last}`)
    ? ''
    : `${capitalize(t.slot.singular)} ${last} is ${t.choose.participle}${entryText === '' ? '' : `: ${entryText}`}.`;
}

function currentCaption(): FrameExplanation {
  const options = {
    caption: useSequenceGuide.getState().guide?.caption,
    hidesBallots: useUiState.getState().hidesBallots,
    suggestsExperiment: isUnguided(),
  };
  return explainFrame(latest.state!.frame!, latest.state!.playing, options);
}

function takePendingHeadlines(): string {
  // Playback may have stopped at a question, which the step's headline would answer.
  if (isHiddenByQuestion('explanation')) pendingHeadlines.delete(captionKeyOf(latest.state!.frame));
  const headlines = [...pendingHeadlines.values()];
  pendingHeadlines.clear();
  const omitted = headlines.length - MAX_HEADLINES_ANNOUNCED;
  return `${omitted > 0 ? `${pluralize(omitted, 'other step')}, then: ` : ''}${headlines.slice(-MAX_HEADLINES_ANNOUNCED).join(' ')}`;
}

function playbackAnnouncement(): string {
  if (!latest.state!.playing) return '';
  if (pendingHeadlines.size <= 1 && !isSpeaking()) return `${takePendingHeadlines()} ${stepAnnouncement()}`;
  // The sentences follow if their step is still shown after the headlines.
  queueAnnouncement('moment', playbackAnnouncement, { key: 'step' });
  return takePendingHeadlines();
}

/** Returns the part of the caption that is not yet announced. Between steps, a paused run describes its last event instead. */
function stepAnnouncement(): string {
  if (isHiddenByQuestion('explanation')) return '';
  const { headline, sentences, lastEvent } = currentCaption();
  const key = captionKeyOf(latest.state!.frame);
  // Without steps, the headline names the leader, which has its own announcement.
  if (key === '') return sentences.join(' ');
  const parts = [...(key === announced.headline ? [] : [headline]), ...(key === announced.step ? [] : sentences)];
  Object.assign(announced, { headline: key, step: key });
  return lastEvent ?? parts.join(' ');
}

const eventAnnouncement = (): string => `${takePendingHeadlines()} ${positionAnnouncement()}`.trim();

function positionAnnouncement(): string {
  const sentence = stepAnnouncement();
  const current = getCurrentBookmark(findCurrentBookmark(latest.state!));
  if (current === null) return `${sentence} ${selectStoryHint(useRunState.getState()) ?? ''}`;
  const { bookmark, isOpen } = current;
  if (isOpen) return `Question: ${bookmark.question!.ask}`;
  const note = getPermissions().announcesPrivateNotes ? bookmark.text : '';
  const shownText = bookmark.assignment === undefined ? note : notateProse(bookmark.assignment.question);
  if (bookmark.explanation !== undefined)
    return `Lecture step: ${captionOf(latest.state!.frame?.board?.step ?? null, bookmark)} ${shownText.trim()} ${bookmark.explanation}`;
  return `Lecture step: ${bookmark.generatedTitle ? '' : `${bookmark.title}. `}${shownText.trim()} ${sentence}`;
}

function markersAnnouncement(): string {
  const marks = pendingMarkers(latest.state!);
  announced.mark = marks.at(-1)?.event ?? announced.mark;
  const before = marks.length - MAX_MARKERS_ANNOUNCED;
  return `${before > 0 ? `${before} other events, then: ` : ''}${marks.slice(-MAX_MARKERS_ANNOUNCED).map(describeMarker).join(' ')}`;
}

/** Timeline markers not yet announced to screen readers. Excludes markers after the displayed event, which exist in a replay. */
const pendingMarkers = ({ run, frame }: AnnouncedRunState): readonly TimelineMarker[] =>
  run?.marks.filter((m) => m.event > announced.mark && m.event < frame!.event && shouldAnnounce(m)) ?? [];

/** Elections are announced separately. Lost messages are announced only if the user dropped them. */
const shouldAnnounce = ({ kind, text }: TimelineMarker): boolean => kind !== 'election' && (kind !== 'lost' || text.endsWith(' dropped'));

const USER_ACTION_KINDS: readonly TimelineMarker['kind'][] = ['input', 'cut', 'healed', 'restart', 'power-failure'];

/** Timeline labels of user actions are imperative ("Restart n1"), so prefix "Done:" to announce them as completed. */
const describeMarker = ({ kind, text }: TimelineMarker): string =>
  `${USER_ACTION_KINDS.includes(kind) ? 'Done: ' : ''}${text.replace(/\.$/, '')}.`;

/** Announces a selection made by keyboard while focus is elsewhere. */
export function announceSelection(selection: SelectedItem): void {
  queueAnnouncement('selection', () => describeSelection(selection, latest.state?.frame ?? null));
}

function describeSelection(selection: SelectedItem, frame: Frame | null): string {
  if (selection.kind === 'node') {
    const node = frame?.nodes.find((n) => n.id === selection.node);
    return node === undefined ? '' : `Selected: ${describeNodeFrame(node)}`;
  }
  if (selection.kind !== 'flight' || frame === null) return '';
  const order = sortByArrival(frame.flights);
  const index = order.findIndex((f) => f.id === selection.flight);
  return index === -1 ? '' : `Selected: ${describeInFlightMessage(order[index]!)}. Message ${index + 1} of ${order.length}.`;
}

// The export of a whole lecture with several parts as one deck of slides.
import { pluralize } from '../../../base/index.ts';
import type { PrivateContent } from '../../../core/documents/student-copy.ts';
import { nameAnswers } from '../../../core/view/board/shared-steps.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { collectLecture, listPrivateLectureContent } from '../../../ui/state/lecture/lecture-parts.ts';
import { useOpenPart, type OpenLecture } from '../../../ui/state/lecture/open-lecture.ts';
import { useShareChoices } from '../../../ui/state/sharing/share.ts';
import type { SharedCopy } from '../../../ui/state/sharing/shared-copy.ts';
import { countLectureQuestions } from '../../../ui/state/sharing/shared-lecture.ts';
import { startExport, type ExportDialogOptions } from '../state/export-state.ts';
import { CHOOSE_ANSWERS, hasSpeakerNotes } from './export-job.ts';

export interface DeckExport {
  readonly lecture: OpenLecture;
  readonly copy: SharedCopy;
  readonly hasQuestions: boolean;
  readonly description: string;
  readonly error: string;
  /** Null until the parts have been read, and the user has chosen whether to include the answers. */
  readonly start: (() => Promise<void>) | null;
}

/** Returns null unless the dialog exports the slides of a whole lecture. */
export function useDeck(options: ExportDialogOptions, theme: ImageTheme): DeckExport | null {
  const lecture = useOpenPart()?.lecture;
  const isRunAlone = useShareChoices((s) => s.isRunAlone);
  const isDeck = lecture !== undefined && options.format === 'slides' && !isRunAlone;
  const { reply: file, error } = useLatestReply(String(isDeck), async () => {
    if (!isDeck) return null;
    const read = await collectLecture('teacher');
    return { ...read, questionCount: countLectureQuestions(read), hasNotes: listPrivateLectureContent(read).includes('notes') };
  });
  if (!isDeck) return null;
  const privateContent: PrivateContent[] = options.slidesFormat === 'pptx' && file?.hasNotes === true ? ['notes'] : [];
  const copy = { audience: options.audience, privateContent };
  const questionCount = file?.questionCount ?? 0;
  const deck = { lecture, copy, hasQuestions: questionCount > 0, error };
  if (file === null) return { ...deck, description: error === '' ? 'Reading the parts.' : '', start: null };
  if (deck.hasQuestions && options.answers === null) return { ...deck, description: CHOOSE_ANSWERS, start: null };
  const hidesAnswers = deck.hasQuestions && options.answers === 'without';
  const answers = hidesAnswers ? 'Each part stops at its first question.' : `Includes ${nameAnswers(questionCount)}.`;
  const job = {
    kind: 'deck',
    as: options.slidesFormat,
    theme,
    audience: hidesAnswers ? 'students' : 'teacher',
    lecture: { title: lecture.title, parts: file.parts },
    ...(options.deckView && { view: options.deckView }),
    hasSpeakerNotes: hasSpeakerNotes(copy),
    isBoardOnly: options.boardOnly,
  } as const;
  return {
    ...deck,
    description: `One deck of ${pluralize(file.parts.length, 'part')}.${deck.hasQuestions ? ` ${answers}` : ''}`,
    start: () => startExport(job, '', copy),
  };
}

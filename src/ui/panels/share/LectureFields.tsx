// The fields of a lecture with several parts, in the Share and Export dialogs.
import { Segmented } from '../../kit/ChoiceControls.tsx';
import type { OpenPart } from '../../state/lecture/open-lecture.ts';
import { useShareChoices } from '../../state/sharing/share.ts';
import { renameOpenLecture } from '../../state/sharing/shared-lecture.ts';
import { TitleField } from './ShareFields.tsx';

/** Tells the user that an export or a link has only the open part of the lecture. */
export const formatPartialLectureNote = ({ lecture, index }: OpenPart): string => `Only part ${index + 1} of ${lecture.parts.length}.`;

export function LectureOrPartField({ part }: { readonly part: OpenPart }) {
  const isRunAlone = useShareChoices((s) => s.isRunAlone);
  return (
    <Segmented
      bare
      label="What to share"
      value={isRunAlone ? 'part' : 'whole'}
      options={{ whole: 'Whole lecture', part: 'This part' }}
      sentence={isRunAlone ? formatPartialLectureNote(part) : undefined}
      onChange={(chosen) => useShareChoices.setState({ isRunAlone: chosen === 'part' })}
    />
  );
}

export const LectureTitleField = ({ title }: { readonly title: string }) => <TitleField title={title} onRename={renameOpenLecture} />;

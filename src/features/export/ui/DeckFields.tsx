// Options of the slides of a whole lecture with several parts.
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';
import { AudienceField } from '../../../ui/panels/AudienceField.tsx';
import { LectureTitleField } from '../../../ui/panels/share/LectureFields.tsx';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { AnswersField, SlideFormatField, SlideStyleFields } from './LectureFields.tsx';
import type { DeckExport } from './use-deck.ts';

export function DeckFields({ deck, theme }: { readonly deck: DeckExport; readonly theme: ImageTheme }) {
  const boardOnly = useExportState((s) => s.options.boardOnly);
  return (
    <>
      {deck.error !== '' && <p role="alert">{deck.error}</p>}
      <div className="export-figure">
        <div className="export-options">
          <LectureTitleField title={deck.lecture.title} />
          {deck.hasQuestions && <AnswersField />}
          <SlideFormatField />
          <AudienceField copy={deck.copy} onChange={updateExportOptions} />
          <MoreOptions startsOpen={boardOnly}>
            <SlideStyleFields theme={theme} isDeck />
          </MoreOptions>
        </div>
        <ol className="export-parts" aria-label="Parts of the lecture">
          {deck.lecture.parts.map(({ title }, i) => (
            <li key={i}>{title}</li>
          ))}
        </ol>
      </div>
    </>
  );
}

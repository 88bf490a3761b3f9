// Options of slides and video: a preview of the run's lecture, and how they draw the board.
import { useMemo, useState, type ReactNode } from 'react';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { BoardView, Bookmark } from '../../../core/history/run-annotations.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import { drawLectureSlide } from '../../../core/view/board/draw-slide.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { IconButton, Button } from '../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { useBoardViews } from '../../../ui/panels/guided/board-view-labels.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { isAfterNextQuestion, isConcealedQuestion, useConcealment } from '../../../ui/state/lecture/concealment.ts';
import { listStills } from '../model/lecture-slides.ts';
import { countSlides } from '../model/export-plan.ts';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { MAX_SLIDE_SLOTS, setSlideSlots } from '../state/slide-draft.ts';
import type { SlidesFormat } from '../job/export-types.ts';
import { AudienceField } from '../../../ui/panels/AudienceField.tsx';
import { answerAudienceOf, planOf, toSharedCopy, type ExportSettings } from './export-job.ts';
import { ExportThemeField, FileFormatField } from './ImageFields.tsx';
import { HiddenPreview, ImagePreview } from './ImagePreview.tsx';
import { SlotRangeFields } from './RangeFields.tsx';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';
import { closeDialog, openDrawer } from '../../../ui/state/ui-state.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { useTerms } from '../../../ui/state/engine/run-mode.ts';
import { positionOf, showsPlainState } from '../../../core/history/step-position.ts';
import { getPermissions } from '../../../ui/state/page/permissions.ts';

const DEFAULT_SLOTS = 6;

export function SlideStyleFields({ theme, isDeck = false }: { readonly theme: ImageTheme; readonly isDeck?: boolean }) {
  const { format, slidesView, deckView, slidesFormat, boardOnly } = useExportState((s) => s.options);
  const views = useBoardViews();
  return (
    <>
      {isDeck ? (
        <Select<BoardView | 'own'>
          label="View"
          value={deckView ?? 'own'}
          options={[{ value: 'own', label: 'Each part’s own' }, ...views]}
          onChange={(view) => updateExportOptions({ deckView: view === 'own' ? null : view })}
        />
      ) : (
        <Select label="View" value={slidesView} options={views} onChange={(view) => updateExportOptions({ slidesView: view })} />
      )}
      <ExportThemeField theme={theme} />
      {format === 'slides' && slidesFormat !== 'pptx' && (
        <ToggleSwitch
          label="Board only"
          checked={boardOnly}
          sentence="Leaves out the caption, the question and the footer, for your own deck."
          onChange={(isOn) => updateExportOptions({ boardOnly: isOn })}
        />
      )}
    </>
  );
}

export function BoardFields({ settings }: { readonly settings: ExportSettings }) {
  const { slots, frame } = settings;
  const { slot } = useTerms();
  const range = slots && { first: slots.firstSlot ?? 1, last: (slots.firstSlot ?? 1) + slots.slots - 1 };
  const setRange = (next: SlotRange | null): void => setSlideSlots(next && { firstSlot: next.first, slots: next.last - next.first + 1 });
  const last = Math.max(DEFAULT_SLOTS, frame.log.last);
  return (
    <>
      <SlideStyleFields theme={settings.theme} />
      {modeOf(frame.config).hasLog && (
        <ToggleSwitch
          label={`Fixed ${slot.singular} range`}
          checked={range !== null}
          sentence={`Every step shows the same columns of the log, at most ${MAX_SLIDE_SLOTS}.`}
          onChange={(isOn) => setRange(isOn ? { first: last - DEFAULT_SLOTS + 1, last } : null)}
        />
      )}
      {range !== null && <SlotRangeFields range={range} limit={MAX_SLIDE_SLOTS} onChange={setRange} />}
    </>
  );
}

const ANSWER_OPTIONS = [
  { value: 'without', label: 'Without answers' },
  { value: 'with', label: 'With answers' },
] as const;

export function AnswersField() {
  const chosen = useExportState((s) => s.options.answers);
  return (
    <Segmented<'with' | 'without' | ''>
      bare
      label="Answers"
      value={chosen ?? ''}
      options={ANSWER_OPTIONS}
      onChange={(answers) => updateExportOptions({ answers: answers || null })}
    />
  );
}

const SLIDE_FORMAT_HINTS: Readonly<Record<SlidesFormat, string>> = {
  pdf: 'One page per slide.',
  pptx: 'With editable captions. Keynote and Google Slides open it too.',
  png: 'Numbered images in a ZIP file.',
  svg: 'Numbered images in a ZIP file.',
};

const SLIDE_FORMATS: readonly SlidesFormat[] = getPermissions().exportsDocuments ? ['pdf', 'pptx', 'png', 'svg'] : ['png', 'svg'];

export function SlideFormatField() {
  const format = useExportState((s) => s.options.slidesFormat);
  return (
    <FileFormatField
      formats={SLIDE_FORMATS}
      value={format}
      sentence={SLIDE_FORMAT_HINTS[format]}
      onChange={(slidesFormat) => updateExportOptions({ slidesFormat })}
    />
  );
}

/** `children` say which steps the slides have. */
export function SlideFields({ settings, children }: { readonly settings: ExportSettings; readonly children: ReactNode }) {
  const copy = toSharedCopy(settings);
  return (
    <>
      <SlideFormatField />
      {copy.privateContent.includes('notes') && <AudienceField copy={copy} onChange={updateExportOptions} />}
      {children}
      <MoreOptions startsOpen={settings.options.boardOnly || settings.slots !== null}>
        <BoardFields settings={settings} />
      </MoreOptions>
    </>
  );
}

interface PreviewedSlide {
  readonly item: SequenceItem<Bookmark>;
  /** 1 for the answer to the step's question, and otherwise 0. */
  readonly stillIndex: number;
}

/** Slides are previewed with their answer slides, and a video by its steps. */
export function SlidePreview({ settings }: { readonly settings: ExportSettings }) {
  const isVideo = settings.options.format === 'video';
  const { items, isComplete } = planOf(settings);
  const slides = items.flatMap((item) =>
    Array.from({ length: isVideo ? 1 : countSlides(item, answerAudienceOf(settings)) }, (_, stillIndex) => ({ item, stillIndex })),
  );
  const [position, setPosition] = useState(0);
  const index = Math.min(position, slides.length - 1);
  const concealment = useConcealment(settings.exported.stops);
  if (index < 0) return null;
  const { item, stillIndex } = slides[index]!;
  const isHidden = isAfterNextQuestion(concealment, item) || (stillIndex > 0 && isConcealedQuestion(concealment, item));
  return (
    <>
      {isHidden ? <HiddenPreview /> : <ItemPreview item={item} stillIndex={stillIndex} settings={settings} />}
      <div className="kit-actions">
        <Button size="sm" onClick={() => (closeDialog(), openDrawer('notes'))}>
          Edit the lecture
        </Button>
        <span className="kit-spacer" />
        <div className="kit-row">
          <IconButton icon={ChevronLeft} size="sm" label="Previous preview" disabled={index === 0} onClick={() => setPosition(index - 1)} />
          {isComplete && <p className="kit-sentence">{`${isVideo ? 'Step' : 'Slide'} ${index + 1} of ${slides.length}`}</p>}
          <IconButton
            icon={ChevronRight}
            size="sm"
            label="Next preview"
            disabled={index === slides.length - 1}
            onClick={() => setPosition(index + 1)}
          />
        </div>
      </div>
    </>
  );
}

function ItemPreview({ item, stillIndex, settings }: PreviewedSlide & { readonly settings: ExportSettings }) {
  const { slots, options, theme, exported } = settings;
  const view = item.stop?.view ?? options.slidesView;
  const request = { branch: exported.extent.branch, position: positionOf(item), view, ...(slots && { log: slots }) };
  const { reply } = useLatestReply(JSON.stringify([request, item.stop, stillIndex]), async () => ({
    item,
    stillIndex,
    view,
    frame: await engine.request('frame-at', request),
  }));
  const isBoardOnly = options.format === 'slides' && options.slidesFormat !== 'pptx' && options.boardOnly;
  const picture = useMemo(() => {
    if (reply === null) return null;
    const { frame, item: loaded } = reply;
    const [{ board }, { stop }] = [frame, loaded];
    const { shown } = listStills({
      ...loaded,
      step: loaded.step !== null || (stop !== null && !showsPlainState(stop)) ? board!.step : null,
    })[reply.stillIndex]!;
    const hidesStep = board && stop !== null && showsPlainState(stop);
    const shownFrame = hidesStep ? { ...frame, board: { ...board, step: null } } : frame;
    return drawLectureSlide(shownFrame, shown, { theme, view: reply.view, isBoardOnly });
  }, [reply, theme, isBoardOnly]);
  return picture === null ? <div className="export-preview" /> : <ImagePreview picture={picture} />;
}

// Options of slides and video: a preview of the run's lecture, and how they draw the board.
import { useMemo, useState, type ReactNode } from 'react';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import { drawLectureSlide } from '../../../core/view/board/draw-slide.ts';
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { IconButton, Button } from '../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { useBoardViews } from '../../../ui/panels/guided/board-view-labels.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { isAfterNextQuestion, isConcealedQuestion, useConcealment } from '../../../ui/state/lecture/concealment.ts';
import { listStills } from '../model/lecture-slides.ts';
import { countSlides } from '../model/export-plan.ts';
import { updateExportOptions } from '../state/export-state.ts';
import { MAX_SLIDE_SLOTS, setSlideSlots } from '../state/slide-draft.ts';
import { answerAudienceOf, planOf, type ExportSettings } from './export-job.ts';
import { ExportThemeField, FileFormatField } from './ImageFields.tsx';
import { HiddenPreview, ImagePreview } from './ImagePreview.tsx';
import { SlotRangeFields } from './RangeFields.tsx';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';
import { closeDialog, openDrawer } from '../../../ui/state/ui-state.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { useTerms } from '../../../ui/state/engine/run-mode.ts';
import { positionOf, showsPlainState } from '../../../core/history/step-position.ts';

const DEFAULT_SLOTS = 6;

export function BoardFields({ settings }: { readonly settings: ExportSettings }) {
  const { options, slots, frame } = settings;
  const views = useBoardViews();
  const { slot } = useTerms();
  const range = slots && { first: slots.firstSlot ?? 1, last: (slots.firstSlot ?? 1) + slots.slots - 1 };
  const setRange = (next: SlotRange | null): void => setSlideSlots(next && { firstSlot: next.first, slots: next.last - next.first + 1 });
  const last = Math.max(DEFAULT_SLOTS, frame.log.last);
  return (
    <>
      <Select label="View" value={options.slidesView} options={views} onChange={(slidesView) => updateExportOptions({ slidesView })} />
      <ExportThemeField theme={settings.theme} />
      {options.format === 'slides' && (
        <ToggleSwitch
          label="Board only"
          checked={options.boardOnly}
          sentence="Leaves out the caption, the question and the footer, for your own deck."
          onChange={(boardOnly) => updateExportOptions({ boardOnly })}
        />
      )}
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

export function AnswersField({ settings }: { readonly settings: ExportSettings }) {
  return (
    <Segmented<'with' | 'without' | ''>
      bare
      label="Answers"
      value={settings.options.answers ?? ''}
      options={ANSWER_OPTIONS}
      onChange={(answers) => updateExportOptions({ answers: answers || null })}
    />
  );
}

/** `children` say which steps the slides have. */
export function SlideFields({ settings, children }: { readonly settings: ExportSettings; readonly children: ReactNode }) {
  const { slidesFormat: as, boardOnly } = settings.options;
  return (
    <>
      {children}
      <FileFormatField
        formats={['pdf', 'png', 'svg']}
        value={as}
        sentence={as === 'pdf' ? 'One page per slide.' : 'Numbered images in a ZIP file.'}
        onChange={(slidesFormat) => updateExportOptions({ slidesFormat })}
      />
      <MoreOptions startsOpen={boardOnly || settings.slots !== null}>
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
  const isBoardOnly = options.format === 'slides' && options.boardOnly;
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

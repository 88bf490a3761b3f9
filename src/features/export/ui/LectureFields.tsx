// Options of slides and video: what they follow, how they draw the board, and their steps and bookmarks, each with a checkbox and a caption.
import { useMemo, useState } from 'react';
import { notate, pluralize } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { SlotRange } from '../../../core/print/figure-style.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { drawLectureSlide } from '../../../core/view/board/draw-slide.ts';
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { engine } from '../../../ui/state/engine-client.ts';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';
import { useLatestReply } from '../../../ui/state/use-reply.ts';
import { listLectureItems, listStills, precedesProposals, slideKeyOf } from '../model/lecture-slides.ts';
import { MAX_EXPORTED_STEPS } from '../model/video-timing.ts';
import { updateExportOptions, type ExportContent } from '../state/export-state.ts';
import { MAX_SLIDE_SLOTS, updateSlideEdits } from '../state/slide-edits.ts';
import { effectiveSlidesAudience, contentOf, listContents, type ExportSettings } from './export-job.ts';
import { ExportThemeField, FileFormatField, ViewField } from './ImageFields.tsx';
import { ImagePreview } from './ImagePreview.tsx';
import { SlotRangeFields } from './RangeFields.tsx';
import type { EventRange } from '../job/export-types.ts';

const DEFAULT_SLOTS = 6;

const CONTENT_LABELS: Readonly<Record<ExportContent, string>> = {
  sequence: 'Steps and bookmarks',
  bookmarks: 'Bookmarks',
  steps: 'Steps',
  events: 'Fixed speed',
};

export function ContentField({ settings }: { readonly settings: ExportSettings }) {
  const contents = listContents(settings);
  if (contents.length < 2) return null;
  return (
    <Segmented
      label="Content"
      value={contentOf(settings)}
      options={contents.map((value) => ({ value, label: CONTENT_LABELS[value] }))}
      onChange={(content) => updateExportOptions({ content })}
    />
  );
}

function BoardFields({ settings: { options, edits, frame } }: { readonly settings: ExportSettings }) {
  const { slot } = useProtocolTexts();
  const range = edits.slots && { first: edits.slots.firstSlot ?? 1, last: (edits.slots.firstSlot ?? 1) + edits.slots.slots - 1 };
  const setRange = (next: SlotRange | null): void =>
    updateSlideEdits({ slots: next && { firstSlot: next.first, slots: next.last - next.first + 1 } });
  const last = Math.max(DEFAULT_SLOTS, frame.log.last);
  return (
    <div className="export-options">
      <ViewField view={options.slidesView} onChange={(slidesView) => updateExportOptions({ slidesView })} />
      {options.format === 'slides' && (
        <ToggleSwitch
          label="Board only"
          checked={options.boardOnly}
          sentence="Leaves out the caption, the question and the footer, for your own deck."
          onChange={(boardOnly) => updateExportOptions({ boardOnly })}
        />
      )}
      <ToggleSwitch
        label={`Fixed ${slot} range`}
        checked={range !== null}
        sentence={`Every step shows the same columns of the log, at most ${MAX_SLIDE_SLOTS}.`}
        onChange={(isOn) => setRange(isOn ? { first: last - DEFAULT_SLOTS + 1, last } : null)}
      />
      {range !== null && <SlotRangeFields range={range} limit={MAX_SLIDE_SLOTS} onChange={setRange} />}
    </div>
  );
}

export function SlideFields({ settings }: { readonly settings: ExportSettings }) {
  const { slidesAs: as } = settings.options;
  return (
    <div className="export-pair">
      <FileFormatField
        formats={['pdf', 'png', 'svg']}
        value={as}
        sentence={as === 'pdf' ? 'One page per slide.' : 'Numbered images in a ZIP file.'}
        onChange={(slidesAs) => updateExportOptions({ slidesAs })}
      />
      <ExportThemeField theme={settings.theme} />
    </div>
  );
}

type Item = SequenceItem<Bookmark>;

export function SlideList({ settings }: { readonly settings: ExportSettings }) {
  const { range, bookmarks, edits } = settings;
  const content = contentOf(settings);
  const { reply: steps, error } = useLatestReply(JSON.stringify([range, content === 'bookmarks']), async () =>
    content === 'bookmarks' ? [] : loadSteps(range),
  );
  const [focusedKey, setFocusedKey] = useState('');
  if (error !== '') return <p role="alert">{error}</p>;
  if (steps === null) return null;
  if (steps.length > MAX_EXPORTED_STEPS)
    return <p role="alert">{`These events have more than ${MAX_EXPORTED_STEPS} steps. Choose fewer events.`}</p>;
  const isInRange = ({ event }: Bookmark): boolean => content === 'bookmarks' || (event >= range.from && event <= range.to);
  const items = listLectureItems(
    steps,
    content === 'steps' ? [] : bookmarks.filter(isInRange),
    effectiveSlidesAudience(settings),
    settings.edits,
  );
  const keys = items.map(slideKeyOf);
  const focused = items[keys.indexOf(focusedKey)] ?? items[0];
  if (focused === undefined) return <p role="alert">These events have no steps. Choose more events.</p>;
  const setIncluded = (changed: readonly string[], isIncluded: boolean): void =>
    updateSlideEdits({ skipped: [...edits.skipped.filter((key) => !changed.includes(key)), ...(isIncluded ? [] : changed)] });
  const count = keys.filter((key) => !edits.skipped.includes(key)).length;
  return (
    <>
      <div className="kit-actions">
        <Button size="sm" onClick={() => setIncluded(keys, count < keys.length)}>
          {count < keys.length ? 'Select all' : 'Select none'}
        </Button>
        <p className="kit-sentence">{`${count} of ${pluralize(keys.length, content === 'bookmarks' ? 'bookmark' : 'step')} selected. Empty a caption to restore it.`}</p>
      </div>
      <ol className="export-slides" aria-label="Steps to export">
        {items.map((item, i) => {
          const [key, original] = [keys[i]!, item.stop?.title ?? notate(item.step!.headline)];
          return (
            <li key={key} data-current={item === focused || undefined} onFocus={() => setFocusedKey(key)}>
              <label>
                <input
                  type="checkbox"
                  aria-label={`Include ${i + 1}: ${original}`}
                  checked={!edits.skipped.includes(key)}
                  onChange={(e) => setIncluded([key], e.target.checked)}
                />
                {i + 1}
              </label>
              <TextField
                bare
                label={`Caption ${i + 1}`}
                maxLength={ANNOTATION_LIMITS.bookmarkTitle}
                placeholder={original}
                value={edits.captions[key] ?? original}
                onChange={(e) => updateSlideEdits({ captions: { ...edits.captions, [key]: e.target.value } })}
              />
            </li>
          );
        })}
      </ol>
      <div className="export-figure">
        <BoardFields settings={settings} />
        <ItemPreview item={focused} settings={settings} />
      </div>
    </>
  );
}

/** The engine lists the steps of a limited number of events per request. */
const EVENTS_PER_REQUEST = 4096;

async function loadSteps({ from, to }: EventRange): Promise<StepMarker[]> {
  const steps: StepMarker[] = [];
  for (let start = from; start <= to && steps.length <= MAX_EXPORTED_STEPS; start += EVENTS_PER_REQUEST)
    steps.push(...(await engine.request('steps-between', { from: start, to: Math.min(to, start + EVENTS_PER_REQUEST - 1) })));
  return steps;
}

/** Shows the item's first slide. A frozen engine has no request for the frame of another event, so a job replays its run. */
function ItemPreview({ item, settings }: { readonly item: Item; readonly settings: ExportSettings }) {
  const { edits, options, theme, hasSteps } = settings;
  const view = item.stop?.view ?? options.slidesView;
  const request = { event: item.event, stepIndex: item.index, view, ...(edits.slots && { log: edits.slots }) };
  const { reply } = useLatestReply(JSON.stringify([request, item.stop]), async () => {
    if (hasSteps) return { item, view, frame: await engine.request('frame-at', request) };
    return { item, view, frame: await runJob('replayFrame', { text: (await engine.request('save')).text, event: item.event }) };
  });
  const isBoardOnly = options.format === 'slides' && options.boardOnly;
  const picture = useMemo(() => {
    if (reply === null) return null;
    const { frame, item: loaded } = reply;
    const [{ board }, { stop }] = [frame, loaded];
    const { shown } = listStills({ ...loaded, step: loaded.step && board!.step }, edits)[0]!;
    const hidesStep = board && stop !== null && stop.step === undefined && !(stop.question !== undefined && precedesProposals(board));
    const shownFrame = hidesStep ? { ...frame, board: { ...board, step: null } } : frame;
    return drawLectureSlide(shownFrame, shown, { theme, view: reply.view, isBoardOnly });
  }, [reply, edits, theme, isBoardOnly]);
  return picture && <ImagePreview picture={picture} />;
}

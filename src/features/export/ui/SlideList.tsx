// The steps and bookmarks of slides or a video, each with a checkbox and a caption, and a preview of the one that has the focus.
import { useMemo, useState } from 'react';
import { notate, pluralize } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { drawLectureSlide, SLIDE_SIZE } from '../../../core/view/board/draw-slide.ts';
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { engine } from '../../../ui/state/engine-client.ts';
import { useLatestReply } from '../../../ui/state/use-reply.ts';
import { listLectureItems, listStills, precedesProposals, slideKeyOf } from '../model/lecture-slides.ts';
import { MAX_EXPORTED_STEPS } from '../model/video-timing.ts';
import { updateSlideEdits } from '../state/slide-edits.ts';
import type { EventRange } from './EventRangeFields.tsx';
import { audienceOf, contentOf, type ExportSettings } from './export-job.ts';
import { ImagePreview } from './ImagePreview.tsx';
import { BoardFields } from './LectureFields.tsx';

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
  const items = listLectureItems(steps, content === 'steps' ? [] : bookmarks.filter(isInRange), audienceOf(settings));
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

/** Shows the item's first slide. A frozen engine rejects the request, so its runs have no preview. */
function ItemPreview({ item, settings: { edits, options, theme } }: { readonly item: Item; readonly settings: ExportSettings }) {
  const view = item.stop?.view ?? options.slidesView;
  const request = { event: item.event, stepIndex: item.index, view, ...(edits.slots && { log: edits.slots }) };
  const { reply } = useLatestReply(JSON.stringify([request, item.stop]), async () => ({
    item,
    frame: await engine.request('frame-at', request),
  }));
  const isBoardOnly = options.format === 'slides' && options.boardOnly;
  const picture = useMemo(() => {
    if (reply === null) return null;
    const { frame, item: loaded } = reply;
    const [board, { stop }] = [frame.board!, loaded];
    const showsStep = stop === null || stop.step !== undefined || (stop.question !== undefined && precedesProposals(board));
    const { shown } = listStills({ ...loaded, step: loaded.step && board.step }, edits)[0]!;
    const shownFrame = showsStep ? frame : { ...frame, board: { ...board, step: null } };
    return drawLectureSlide(shownFrame, shown, { ...SLIDE_SIZE, theme, view: board.view, isBoardOnly });
  }, [reply, edits, theme, isBoardOnly]);
  return picture && <ImagePreview picture={picture} />;
}

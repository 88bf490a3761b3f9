// Options of slides and video: what they follow, and how they draw the board.
import { Segmented, ToggleSwitch } from '../../../ui/kit/Field.tsx';
import { useProtocolTexts } from '../../../ui/state/run-state.ts';
import type { SlidesAudience } from '../model/lecture-slides.ts';
import { updateExportOptions, type ExportContent } from '../state/export-state.ts';
import { MAX_SLIDE_SLOTS, updateSlideEdits } from '../state/slide-edits.ts';
import { ViewField } from './ImageFields.tsx';
import { SlotRangeFields, type SlotRange } from './SlotRangeFields.tsx';
import { contentOf, listContents, offersStudentCopy, type ExportSettings } from './export-job.ts';
import { ExportThemeField, FileFormatField } from './ImageStyleFields.tsx';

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

const AUDIENCE_HINTS: Readonly<Record<SlidesAudience, string>> = {
  presenter: 'Each question has a slide without its answer, followed by a slide with the answer.',
  students:
    'Leaves out the answers. What follows a question usually shows the outcome, so it is left out too, through the next bookmark that asks nothing. Check the pictures, which can still hint at an answer.',
};

export function BoardFields({ settings: { options, edits, frame } }: { readonly settings: ExportSettings }) {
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
  const { slidesAs: as, slidesAudience: audience } = settings.options;
  return (
    <>
      {offersStudentCopy(settings) && (
        <Segmented
          label="Purpose"
          value={audience}
          options={{ presenter: 'For presenting', students: 'Student copy' }}
          sentence={AUDIENCE_HINTS[audience]}
          onChange={(slidesAudience) => updateExportOptions({ slidesAudience })}
        />
      )}
      <div className="export-pair">
        <FileFormatField
          formats={['pdf', 'png', 'svg']}
          value={as}
          sentence={as === 'pdf' ? 'One page per slide.' : 'Numbered images in a ZIP file.'}
          onChange={(slidesAs) => updateExportOptions({ slidesAs })}
        />
        <ExportThemeField theme={settings.theme} />
      </div>
    </>
  );
}

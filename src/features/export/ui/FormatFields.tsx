// The choice of an entry of the export dialog, and of a format within the entry.
import { ArrowLeft } from 'lucide-react';
import { RadioGroup } from 'radix-ui';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { useMode } from '../../../ui/state/engine/run-mode.ts';
import { openShareDialog, useShareChoices } from '../../../ui/state/sharing/share.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { updateExportOptions, type ExportFormatId } from '../state/export-state.ts';
import { CLIENT_FORMATS, EXPORT_ENTRIES, findExportEntry } from './export-formats.ts';

interface EntryFieldProps {
  readonly format: ExportFormatId;
  readonly isPhone: boolean;
}

export const EntryField = (props: EntryFieldProps) => (
  <div className="export-entries">
    <Button size="sm" variant="quiet" icon={ArrowLeft} onClick={() => (closeDialog(), openShareDialog({}, useShareChoices.getState()))}>
      Link or web page
    </Button>
    <EntryList {...props} />
  </div>
);

function EntryList({ format, isPhone }: EntryFieldProps) {
  const chosen = findExportEntry(format).formats[0]!.id;
  const options = EXPORT_ENTRIES.map(({ title, formats }) => ({ value: formats[0]!.id, label: title }));
  const choose = (id: string): void => updateExportOptions({ format: id as ExportFormatId });
  if (isPhone) return <Select label="What to export" value={chosen} options={options} onChange={choose} />;
  return (
    <RadioGroup.Root className="export-formats" aria-label="What to export" value={chosen} onValueChange={choose}>
      {options.map(({ value, label }) => (
        <RadioGroup.Item key={value} value={value} className="export-format">
          {label}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}

/** Renders nothing if the entry has only one format. */
export function FormatField({ format }: { readonly format: ExportFormatId }) {
  const { hasClients } = useMode();
  const { listLabel, formats } = findExportEntry(format);
  if (listLabel === undefined) return null;
  const options = formats
    .filter(({ id }) => id === format || hasClients || !CLIENT_FORMATS.includes(id))
    .map(({ id, title }) => ({ value: id, label: title }));
  return <Select label={listLabel} value={format} options={options} onChange={(id) => updateExportOptions({ format: id })} />;
}

export const FormatSentence = ({ format }: { readonly format: ExportFormatId }) => (
  <p className="export-sentence">{findExportEntry(format).formats.find(({ id }) => id === format)!.sentence}</p>
);

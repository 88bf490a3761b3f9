// Dialog for saving or printing class handouts: Moodle questions, worksheets and teacher notes.
import { useEffect, useRef, useState } from 'react';
import { Download, Printer } from 'lucide-react';
import { HANDOUT_FORMATS, type HandoutFormat } from '../model/handouts.ts';
import { LESSONS } from '../../lessons/model/index.ts';
import { closeDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { makeHandout, printPage } from './make-handout.ts';

const ALL = 'all';

export function HandoutsDialog() {
  const open = useUiState((c) => c.lesson);
  const [id, setId] = useState<HandoutFormat['id']>('worksheet');
  const [lessonId, setLessonId] = useState(LESSONS.some((l) => l.id === open) ? open : ALL);
  const [stops, setStops] = useState<number | null>(null);
  const [error, setError] = useState('');
  const signal = useAbortOnClose();
  const handout = HANDOUT_FORMATS.find((h) => h.id === id)!;
  const lessons = lessonId === ALL ? LESSONS : LESSONS.filter((l) => l.id === lessonId);
  const total = lessons.reduce((sum, l) => sum + l.stops.length, 0);
  const generate = async (deliver: (text: string) => void): Promise<void> => {
    setError('');
    setStops(0);
    try {
      const text = await makeHandout(handout, lessons, setStops, signal);
      if (text !== null) deliver(text);
    } catch (failure) {
      setError(`The handout could not be created: ${failure instanceof Error ? failure.message : String(failure)}`);
    }
    setStops(null);
  };
  const working = stops !== null;
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Handouts"
      text="Generates handouts from the lessons, with a picture of the cluster for each question."
      actions={
        <>
          {handout.extension === 'html' && (
            <Button icon={Printer} disabled={working} onClick={() => void generate(printPage)}>
              Print
            </Button>
          )}
          <Button
            variant="primary"
            icon={Download}
            disabled={working}
            onClick={() =>
              void generate((text) => downloadText(`synod-${lessonId}-${handout.id}.${handout.extension}`, text, handout.type))
            }
          >
            Save as a file
          </Button>
        </>
      }
    >
      <Segmented
        label="Handout"
        value={id}
        options={HANDOUT_FORMATS.map((h) => ({ value: h.id, label: h.title }))}
        sentence={handout.sentence}
        onChange={setId}
      />
      <Select
        label="Lesson"
        value={lessonId}
        options={[{ value: ALL, label: 'All lessons' }, ...LESSONS.map((l) => ({ value: l.id, label: l.title }))]}
        onChange={setLessonId}
      />
      <Status progress={working}>{working ? `Running the lessons: ${Math.min(stops, total)} of ${total} steps.` : ''}</Status>
      {error !== '' && <p role="alert">{error}</p>}
    </Dialog>
  );
}

function useAbortOnClose(): AbortSignal {
  const [control] = useState(() => new AbortController());
  const closing = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    clearTimeout(closing.current); // StrictMode mounts twice in development.
    return () => {
      closing.current = setTimeout(() => control.abort(), 0);
    };
  }, [control]);
  return control.signal;
}

// Audience view: the cluster, a caption and the question. It reveals nothing after the playhead, and all text is at least 24 px at 1920 ×
// 1080.
import { ChevronLeft, ChevronRight, Expand, MonitorUp, Pause, Play, X } from 'lucide-react';
import { togglePlay } from '../../../ui/state/actions.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { end, goBack, goOn, useClassView } from '../state/lecture.ts';
import { present, toggleFullScreen } from '../state/projector-window.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { StageBody } from '../../../ui/panels/stage/Stage.tsx';
import { sayNow } from '../../../ui/panels/start/say-now.ts';
import { Asked } from './Asked.tsx';
import './lecture.css';

export function Hall() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const projects = useChoices((c) => c.lecture === 'projector');
  const { sentence, question, length, revealed, blank } = useClassView();
  return (
    <main className="hall" data-asks={question !== null || undefined} data-projects={projects || undefined}>
      <Sentence text={sentence ?? (frame === null ? 'The cluster is starting.' : sayNow(frame, playing))} />
      <div className="hall-stage">{frame !== null && !blank && <StageBody frame={frame} />}</div>
      {question !== null && <Asked question={question} length={length} revealed={revealed} />}
      {projects ? <FullScreen /> : <Acts />}
    </main>
  );
}

/** Number of characters that fit in two lines at the large font size. */
const SHORT = 110;

const Sentence = ({ text }: { readonly text: string }) => (
  <p className="hall-sentence" data-long={text.length > SHORT || undefined}>
    <span>{text}</span>
  </p>
);

/** Visible only while the pointer is in the projector window. */
const FullScreen = () => (
  <button type="button" className="hall-full" onClick={() => void toggleFullScreen()}>
    <Expand aria-hidden />
    Full screen: F
  </button>
);

/** Controls for single-window mode. Icons only, because the audience sees them too. */
function Acts() {
  const playing = useRunState((s) => s.playing);
  return (
    <div className="hall-acts" role="group" aria-label="Lecture">
      <IconButton icon={ChevronLeft} label="Back" keys="cueBack" look="quiet" onClick={() => void goBack()} />
      <IconButton
        icon={playing ? Pause : Play}
        label={playing ? 'Pause' : 'Play up to the next cue'}
        keys="play"
        look="quiet"
        onClick={() => void togglePlay()}
      />
      <IconButton icon={ChevronRight} label="On: the answer, or the next cue" keys="cueNext" look="quiet" onClick={() => void goOn()} />
      <span className="hall-space" />
      <IconButton icon={Expand} label="Full screen" keys="present" look="quiet" onClick={() => void toggleFullScreen()} />
      <IconButton icon={MonitorUp} label="A second window, with your notes here" look="quiet" onClick={() => present('two')} />
      <IconButton icon={X} label="End the lecture" keys="clear" look="quiet" onClick={end} />
    </div>
  );
}

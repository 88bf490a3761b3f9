// Lists the run's actions with the condition that triggers each in the replay. The conditions are editable.
import { useState } from 'react';
import { Pencil, Undo2 } from 'lucide-react';
import { formatTime } from '../../../base/units.ts';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { changeWhatIf, useWhatIf } from '../state/what-if.ts';
import type { ActFrame } from '../job/what-if-protocol.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';

export function Story({ busy }: { readonly busy: boolean }) {
  const { story } = useWhatIf();
  return (
    <section className="what-if-story" aria-label="What was done">
      <h3>What was done</h3>
      {story === null ? <p className="kit-sentence">The run is executed again, to see when.</p> : <Acts story={story} busy={busy} />}
    </section>
  );
}

function Acts({ story, busy }: { readonly story: readonly ActFrame[]; readonly busy: boolean }) {
  const across = useWhatIf((s) => s.change.protocol !== undefined);
  if (story.length === 0)
    return (
      <p className="kit-sentence">
        Nothing was done in this run: both clusters are left alone. Crash a node first, and its crash happens there too.
      </p>
    );
  return (
    <>
      <p className="kit-sentence">
        It happens in the other run too:{' '}
        {across ? 'each act at the same time' : 'each act after the one before it, as soon as the same is the case there'}. What is done to
        the leader is done to whoever leads there.
      </p>
      <ol className="what-if-acts">
        {story.map((act, i) => (
          <Act key={i} act={act} place={i} busy={busy} />
        ))}
      </ol>
    </>
  );
}

interface ActProps {
  readonly act: ActFrame;
  readonly place: number;
  readonly busy: boolean;
}

function Act({ act, place, busy }: ActProps) {
  const own = useWhatIf((s) => s.whens[place] !== undefined);
  const across = useWhatIf((s) => s.change.protocol !== undefined);
  return (
    <li>
      <span className="what-if-act">
        <b>{act.act}</b>
        <span className="mono">{formatTime(act.at)} ms</span>
      </span>
      {own ? (
        <OwnCondition act={act} place={place} busy={busy} />
      ) : (
        <span className="what-if-when">
          {across ? 'At the same time' : act.says}
          <IconButton
            icon={Pencil}
            look="quiet"
            size="sm"
            label={`Change when “${act.act}” comes`}
            disabled={busy}
            onClick={() => setWhen(place, act.when)}
          />
        </span>
      )}
    </li>
  );
}

function OwnCondition({ act, place, busy }: ActProps) {
  const text = useWhatIf((s) => s.whens[place]) ?? '';
  const [first] = useState(text);
  const read = text.trim() === '' ? null : parseCondition(text);
  return (
    <span className="what-if-when">
      <TextField
        label={`When “${act.act}” comes`}
        bare
        autoFocus={first === act.when}
        placeholder="acknowledged 3"
        value={text}
        disabled={busy}
        refusal={read === null || read.ok ? undefined : read.error}
        onChange={(e) => setWhen(place, e.target.value)}
      />
      <IconButton icon={Undo2} look="quiet" size="sm" label="As it was" disabled={busy} onClick={() => setWhen(place, null)} />
    </span>
  );
}

/** Overrides an action's condition. Null restores the condition derived from the run. */
function setWhen(place: number, when: string | null): void {
  const { [place]: _, ...rest } = useWhatIf.getState().whens;
  changeWhatIf({ whens: when === null ? rest : { ...rest, [place]: when } });
}

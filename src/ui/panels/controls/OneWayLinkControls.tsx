// Controls for cutting a link in one direction only.
import { useState } from 'react';
import { ArrowRight, Link2, Scissors } from 'lucide-react';
import { formatAddress, type NodeId } from '../../../base/units.ts';
import { sendSimInput } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { ToolButton } from '../ToolButton.tsx';
import { Select } from '../../kit/ChoiceControls.tsx';
import { Section } from '../../kit/Panel.tsx';
import { groupCutLinks } from './cuts.ts';
import { APPLIES_IMMEDIATELY_HINT } from './LiveFields.tsx';

export function OneWayLinkControls() {
  const frame = useRunState((s) => s.frame);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const [ends, setEnds] = useState<readonly [NodeId, NodeId]>([1, 2]);
  if (frame === null || frame.nodes.length < 2) return null;
  const nodes = frame.nodes.map((n) => n.id);
  const [from, to] = ends.every((n) => nodes.includes(n)) ? ends : [nodes[0]!, nodes[1]!];
  const options = nodes.map((n) => ({ value: String(n), label: formatAddress(n) }));
  const isCut = frame.cuts.some(([a, b]) => a === from && b === to);
  const { oneWay } = groupCutLinks(frame.cuts);
  return (
    <Section title="One link, one way" note={APPLIES_IMMEDIATELY_HINT}>
      <div className="kit-row controls-link">
        <Select
          bare
          label="From"
          value={String(from)}
          options={options}
          disabled={readOnly}
          onChange={(v) => setEnds([Number(v), Number(v) === to ? from : to])}
        />
        <ArrowRight className="kit-icon" aria-label="to" />
        <Select
          bare
          label="To"
          value={String(to)}
          options={options}
          disabled={readOnly}
          onChange={(v) => setEnds([Number(v) === from ? to : from, Number(v)])}
        />
        <Button
          size="sm"
          icon={isCut ? Link2 : Scissors}
          disabled={readOnly}
          onClick={() => void sendSimInput({ kind: isCut ? 'mend' : 'cut', from, to })}
        >
          {isCut ? 'Mend' : 'Cut'}
        </Button>
      </div>
      <p className="kit-sentence">
        What {formatAddress(from)} sends to {formatAddress(to)} is lost; the way back stays whole.
      </p>
      {oneWay.length > 0 && (
        <ul className="controls-links">
          {oneWay.map(([a, b]) => (
            <li key={`${a} ${b}`}>
              {formatAddress(a)} → {formatAddress(b)} is cut
              <ToolButton
                icon={Link2}
                label={`Mend ${formatAddress(a)} to ${formatAddress(b)}`}
                disabled={readOnly}
                onClick={() => void sendSimInput({ kind: 'mend', from: a, to: b })}
              />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

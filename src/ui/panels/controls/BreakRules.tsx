// Switches that disable safety rules, to demonstrate their purpose. They apply only to a new world, which is then labeled as broken.
import { Hammer, Search } from 'lucide-react';
import { SHIPPED } from '../../../protocols/paxos/algorithm/shipped.ts';
import { SWITCH_NAMES, SWITCHES, type SwitchName } from '../../../protocols/paxos/algorithm/switches.ts';
import { answersEarly } from '../../../core/sim/config.ts';
import { useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import { changeAsk } from '../../../features/search/state/search.ts';
import { Button } from '../../kit/Button.tsx';
import { Switch } from '../../kit/Choose.tsx';
import { Section } from '../../kit/Panel.tsx';
import { draftSwitch, useDraft } from './draft.ts';
import { NEW_WORLD } from './Parts.tsx';
import { ruleWords } from './rule-words.ts';

const NONE: readonly never[] = [];

export function BreakRules() {
  const running = useRunState((s) => s.frame?.config.switches) ?? NONE;
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const early = useRunState((s) => s.frame !== null && answersEarly(s.frame.config));
  const drafted = useDraft((d) => d.switches);
  const wanted = drafted ?? running;
  return (
    <Section title="Break a rule" note={NEW_WORLD}>
      <p className="controls-warning">
        <Hammer className="kit-icon" aria-hidden />
        Each of these takes away a rule that keeps Paxos safe. The world that begins is not Paxos; sooner or later a check says what went
        wrong.
      </p>
      {early && <p className="kit-sentence">Broken now by the sync policy (Disks): promises and votes leave before they are synced.</p>}
      {wanted.length > 0 && (
        <Button
          size="sm"
          icon={Search}
          keys="search"
          tooltip="Looks through random worlds without this rule for the shortest history in which a check fails, and plays it."
          onClick={() => findWhatBreaks(wanted[0] as SwitchName)}
        >
          Find what “{ruleWords(wanted[0]!)}” breaks
        </Button>
      )}
      <div className="controls-switches">
        {SWITCH_NAMES.map((name) => (
          <Switch
            key={name}
            label={ruleWords(name)}
            checked={wanted.includes(name)}
            sentence={wanted.includes(name) ? `${SWITCHES[name]} ${SHIPPED[name]}` : SWITCHES[name]}
            note={running.includes(name) === wanted.includes(name) ? (running.includes(name) ? 'broken now' : undefined) : 'not begun yet'}
            disabled={readOnly}
            onChange={(on) => draftSwitch(name, on, running)}
          />
        ))}
      </div>
    </Section>
  );
}

function findWhatBreaks(switchName: SwitchName): void {
  changeAsk({ switchName });
  useChoices.setState((c) => {
    c.drawer = 'search';
  });
}

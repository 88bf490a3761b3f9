// Switches that disable safety rules, to demonstrate their purpose. They apply only to a new world, which is then labeled as broken.
import { Hammer, Search } from 'lucide-react';
import { PAXOS_REAL_WORLD_BUGS } from '../../../protocols/paxos/algorithm/real-world-bugs.ts';
import { PAXOS_SWITCH_NAMES, PAXOS_SWITCHES, type PaxosSwitchName } from '../../../protocols/paxos/algorithm/switches.ts';
import { repliesBeforeSync } from '../../../core/sim/config.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { updateSearchRequest } from '../../../features/search/state/search.ts';
import { Button } from '../../kit/Button.tsx';
import { Switch } from '../../kit/ChoiceControls.tsx';
import { Section } from '../../kit/Panel.tsx';
import { setDraftSwitch, useWorldDraft } from './world-draft.ts';
import { NEEDS_NEW_WORLD_NOTE } from './FieldSections.tsx';
import { formatRuleName } from './rule-labels.ts';

const NO_SWITCHES: readonly never[] = [];

export function RuleSwitches() {
  const running = useRunState((s) => s.frame?.config.switches) ?? NO_SWITCHES;
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const early = useRunState((s) => s.frame !== null && repliesBeforeSync(s.frame.config));
  const drafted = useWorldDraft((d) => d.switches);
  const selected = drafted ?? running;
  return (
    <Section title="Break a rule" note={NEEDS_NEW_WORLD_NOTE}>
      <p className="controls-warning">
        <Hammer className="kit-icon" aria-hidden />
        Each of these takes away a rule that keeps Paxos safe. The world that begins is not Paxos; sooner or later a check says what went
        wrong.
      </p>
      {early && <p className="kit-sentence">Broken now by the sync policy (Disks): promises and votes leave before they are synced.</p>}
      {selected.length > 0 && (
        <Button
          size="sm"
          icon={Search}
          keys="search"
          tooltip="Looks through random worlds without this rule for the shortest history in which a check fails, and plays it."
          onClick={() => openSearchForRule(selected[0] as PaxosSwitchName)}
        >
          Find what “{formatRuleName(selected[0]!)}” breaks
        </Button>
      )}
      <div className="controls-switches">
        {PAXOS_SWITCH_NAMES.map((name) => (
          <Switch
            key={name}
            label={formatRuleName(name)}
            checked={selected.includes(name)}
            sentence={selected.includes(name) ? `${PAXOS_SWITCHES[name]} ${PAXOS_REAL_WORLD_BUGS[name]}` : PAXOS_SWITCHES[name]}
            note={
              running.includes(name) === selected.includes(name) ? (running.includes(name) ? 'broken now' : undefined) : 'not begun yet'
            }
            disabled={readOnly}
            onChange={(on) => setDraftSwitch(name, on, running)}
          />
        ))}
      </div>
    </Section>
  );
}

function openSearchForRule(switchName: PaxosSwitchName): void {
  updateSearchRequest({ switchName });
  useUiState.setState((c) => {
    c.drawer = 'search';
  });
}

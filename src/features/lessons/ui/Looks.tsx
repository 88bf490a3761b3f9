// Where to look at a stop: a few words each. Pointed at, focused or pressed, one is lit in the page; the first is lit when one arrives.
import { useEffect } from 'react';
import { Eye } from 'lucide-react';
import type { Look } from '../model/lesson.ts';
import { openDialog, setPanelOpen, showBeside, showOnPhone, useChoices, type Lit } from '../../../ui/state/choices.ts';
import { openSideBySide } from '../../what-if/state/side-by-side.ts';
import { useLesson } from './player.ts';
import { Spans } from './Prose.tsx';

/** Where a lesson's panels stand in the page. */
const PARTS: Readonly<Record<Look['panel'], string>> = {
  stage: 'stage',
  clients: 'stage',
  disks: 'stage',
  log: 'log',
  events: 'events',
  timeline: 'time',
  checks: 'checks',
  numbers: 'numbers',
  bands: 'bands',
  raft: 'raft',
  both: 'stage',
  roles: 'roles',
};

export function Looks({ looks }: { readonly looks: readonly Look[] }) {
  const running = useLesson((l) => l.phase === 'running');
  useEffect(() => {
    light(looks[0] ?? null);
    return () => light(null);
  }, [looks]);
  // A phone shows one thing above the text: what the text speaks of first, and the cluster while it moves.
  useEffect(() => {
    const panel = looks[0]?.panel;
    showOnPhone(!running && (panel === 'log' || panel === 'events') ? panel : 'stage');
  }, [looks, running]);
  if (looks.length === 0) return null;
  return (
    <ul className="lesson-looks" aria-label="Look at">
      {looks.map((look) => (
        <li key={look.label}>
          <button
            type="button"
            className="lesson-look"
            onPointerEnter={() => light(look)}
            onFocus={() => light(look)}
            onClick={() => bringForward(look)}
          >
            <Eye className="kit-icon" aria-hidden />
            <span>
              <Spans of={look.label} inButton />
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

function light(look: Look | null): void {
  const lit: Lit | null =
    look === null ? null : { panel: PARTS[look.panel], nodes: look.nodes ?? [], slots: look.slots ?? [], clients: look.clients ?? [] };
  useChoices.setState((c) => {
    c.lit = lit === null ? null : { ...lit, nodes: [...lit.nodes], slots: [...lit.slots], clients: [...lit.clients] };
  });
}

/** Opens the panel, the drawer or the dialog; on a phone, brings it forward above the text. */
function bringForward(look: Look): void {
  light(look);
  if (look.panel === 'raft') openDialog('raft');
  if (look.panel === 'both') openSideBySide();
  if (look.panel === 'numbers')
    useChoices.setState((c) => {
      c.drawer = 'numbers';
    });
  if (look.panel === 'timeline') document.getElementById('time')?.scrollIntoView({ block: 'nearest' });
  if (PARTS[look.panel] === 'stage') showOnPhone('stage');
  if (look.panel !== 'log' && look.panel !== 'events') return;
  setPanelOpen(look.panel, true);
  if (look.panel === 'log') showBeside('log');
  else showOnPhone('events');
}

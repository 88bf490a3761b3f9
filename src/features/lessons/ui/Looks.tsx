// A stop's "look at" buttons. Hovering, focusing or clicking one highlights its target. The first is highlighted on arrival.
import { useEffect } from 'react';
import { Eye } from 'lucide-react';
import type { Look } from '../model/lesson.ts';
import { openDialog, setPanelOpen, showBeside, showOnPhone, useChoices, type Lit } from '../../../ui/state/choices.ts';
import { openSideBySide } from '../../what-if/state/side-by-side.ts';
import { useLesson } from './player.ts';
import { Spans } from './Prose.tsx';

/** Maps a lesson's panel names to `data-part` values. */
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
  // Phones show one panel above the text: the first target, or the cluster during playback.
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

/** Opens the target's panel, drawer or dialog. On phones, shows it above the text. */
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

// Buttons that highlight the panels that a lesson step refers to, on hover, focus or click. The first is active initially.
import { useEffect } from 'react';
import { Eye } from 'lucide-react';
import type { LessonHighlight } from '../model/lesson.ts';
import {
  openDialog,
  openDrawer,
  setPanelOpen,
  showAllPanels,
  showLogOrSpaceTimeView,
  selectPhoneView,
  useUiState,
} from '../../../ui/state/ui-state.ts';
import { openProtocolWhatIf } from '../../what-if/state/side-by-side.ts';
import { useLesson } from '../state/player.ts';
import { InlineMarkdown } from './LessonProse.tsx';
import { isPhoneLayout } from '../../../ui/kit/layout-mode.ts';

/** Maps the panel names used in lessons to the `data-part` attribute of the corresponding DOM element. */
const PART_BY_PANEL: Readonly<Record<LessonHighlight['panel'], string>> = {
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

export function HighlightButtons({ targets }: { readonly targets: readonly LessonHighlight[] }) {
  const running = useLesson((l) => l.phase === 'running');
  useEffect(() => {
    setHighlight(targets[0] ?? null);
    return () => setHighlight(null);
  }, [targets]);
  // Phones show one panel above the lesson text: the first highlighted panel, or the cluster diagram during playback.
  useEffect(() => {
    const panel = targets[0]?.panel;
    selectPhoneView(!running && (panel === 'log' || panel === 'events') ? panel : 'stage');
  }, [targets, running]);
  if (targets.length === 0) return null;
  return (
    <ul className="kit-actions-tight" aria-label="Look at">
      {targets.map((target) => (
        <li key={target.label}>
          <button
            type="button"
            className="lesson-look"
            onPointerEnter={() => setHighlight(target)}
            onFocus={() => setHighlight(target)}
            onClick={() => revealTarget(target)}
          >
            <Eye className="kit-icon" aria-hidden />
            <span>
              <InlineMarkdown source={target.label} inButton />
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

function setHighlight(target: LessonHighlight | null): void {
  if (target === null) return useUiState.setState({ lit: null });
  const { panel, nodes = [], slots = [], clients = [], view } = target;
  useUiState.setState({ lit: { panel: PART_BY_PANEL[panel], nodes, slots, clients, ...(view && { view }) } });
}

/** Opens the panel, drawer or dialog that the lesson highlights. On phones, shows it above the lesson text. */
function revealTarget(target: LessonHighlight): void {
  setHighlight(target);
  const isGuided = useUiState.getState().view === 'guided';
  if (isGuided && target.view !== undefined) return;
  // The guided view has no event list and no timeline.
  if (isGuided && (target.panel === 'timeline' || (target.panel === 'events' && !isPhoneLayout()))) showAllPanels();
  if (target.panel === 'raft') openDialog('raft');
  if (target.panel === 'both') openProtocolWhatIf();
  if (target.panel === 'numbers') openDrawer('numbers');
  if (target.panel === 'timeline') document.getElementById('time')?.scrollIntoView({ block: 'nearest' });
  if (PART_BY_PANEL[target.panel] === 'stage') selectPhoneView('stage');
  if (target.panel !== 'log' && target.panel !== 'events') return;
  setPanelOpen(target.panel, true);
  if (target.panel === 'log') showLogOrSpaceTimeView(target.view === 'space-time' ? 'space-time' : 'log');
  else selectPhoneView('events');
}

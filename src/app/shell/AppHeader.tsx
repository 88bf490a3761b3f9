// Page header: the protocol, the run's title, notices and the menus.
import { ArrowLeft, ChevronDown, CircleQuestionMark, OctagonAlert, Search, ShieldCheck } from 'lucide-react';
import { Chip } from '../../ui/kit/Chip.tsx';
import { toggleDrawer, toggleGuidedView, useUiState, openDrawer } from '../../ui/state/ui-state.ts';
import { isFrameRecorded, useRunState } from '../../ui/state/engine/run-state.ts';
import { runCommand, TASK_MENUS } from '../../ui/state/controls/commands.ts';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { formatRunTitle } from '../../core/history/run-annotations.ts';
import { GUIDED_SCENARIO } from '../../core/scenario/first-visit-scenarios.ts';
import { violatedInvariantName } from '../../core/view/labels.ts';
import { CommandMenu, PhoneMenu, TaskMenu } from './CommandMenu.tsx';
import { useIsHiddenByQuestion } from '../../ui/state/lecture/open-question.ts';
import { useShownViolation } from '../../ui/state/engine/shown-violation.ts';
import { useOpeningLink } from '../opening-link.ts';
import './header.css';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { announcedCourse } from '../../addons/classroom/learn/state/announced-course.ts';
import { PageNotices } from './PageNotices.tsx';
import { StatusRow } from './StatusBanners.tsx';
import { StorageWarning } from './StorageWarning.tsx';
import { useTerms } from '../../ui/state/engine/run-mode.ts';
import { secondStageComponent } from '../../ui/panels/load-second-stage.ts';

const DisplayedBranch = secondStageComponent((stage) => stage.DisplayedBranch);

// Five nodes in a ring, with one sending to the others.
const RING = [1, 2, 3, 4, 5].map((n) => {
  const angle = ((n - 1) / 5) * 2 * Math.PI - Math.PI / 2;
  return { n, x: 12 + 8.4 * Math.cos(angle), y: 12.6 + 8.4 * Math.sin(angle) };
});

function Logo() {
  return (
    <svg className="shell-mark" viewBox="0 0 24 24" aria-hidden>
      {RING.slice(1).map(({ n, x, y }) => (
        <line key={n} x1={RING[0]!.x} y1={RING[0]!.y} x2={x} y2={y} stroke="var(--line-strong)" strokeWidth="1.1" />
      ))}
      {RING.map(({ n, x, y }) => (
        <circle key={n} cx={x} cy={y} r={n === 1 ? 3.3 : 2.4} fill={`var(--theme-n${n}, var(--n${n}))`} />
      ))}
    </svg>
  );
}

export function AppHeader({ isPhone }: { readonly isPhone: boolean }) {
  const isOpening = useOpeningLink((s) => s.isOpening);
  const title = useRunState((s) => (isOpening ? '' : isFrameRecorded(s) ? GUIDED_SCENARIO.title : (s.run?.title ?? '')));
  const isGuided = useUiState((c) => c.view === 'guided');
  return (
    <header className="shell-header" data-part="header">
      <div className="shell-heading">
        <Logo />
        <h1 translate="no">Synod</h1>
        {!isPhone && <ProtocolMenu />}
      </div>
      <div className="shell-status">
        <div className="shell-titles">
          {announcedCourse !== null && !isPhone && <a href="#course">{announcedCourse.title}</a>}
          <p className="shell-run-title" title={title}>
            {title && formatRunTitle(title)}
          </p>
          {isGuided && !isOpening && <DisplayedBranch />}
        </div>
        <NoticeBoundary>
          <StatusRow place="header" />
        </NoticeBoundary>
        <PageNotices />
      </div>
      <nav className="shell-menus" aria-label="Main">
        <InvariantStatus />
        <StorageWarning />
        {!isGuided && (
          <Button icon={ArrowLeft} onClick={toggleGuidedView}>
            Guided view
          </Button>
        )}
        {isPhone && isGuided && <TaskMenu name="Learn" />}
        {isPhone ? <PhoneMenu /> : <HeaderMenus />}
      </nav>
    </header>
  );
}

function HeaderMenus() {
  const isHelpOpen = useUiState((c) => c.drawer === 'help');
  return (
    <>
      {TASK_MENUS.map((name) => (
        <TaskMenu key={name} name={name} />
      ))}
      <IconButton
        variant="quiet"
        icon={Search}
        label="Search"
        keys="palette"
        tooltip="Ask a question, or find a command."
        tooltipSide="bottom"
        onClick={() => runCommand('palette')}
      />
      <IconButton
        variant="quiet"
        icon={CircleQuestionMark}
        label="Help"
        tooltipSide="bottom"
        aria-expanded={isHelpOpen}
        onClick={() => toggleDrawer('help')}
      />
      <Button onClick={() => runCommand('share')}>Share</Button>
    </>
  );
}

function ProtocolMenu() {
  const { shortTitle } = useTerms();
  return (
    <CommandMenu name="Protocol">
      <Button variant="quiet" className="shell-protocol" aria-label={`Protocol: ${shortTitle}`}>
        <span translate="no">{shortTitle}</span>
        <ChevronDown className="kit-icon" aria-hidden />
      </Button>
    </CommandMenu>
  );
}

/** Appears when a lesson says to look at the checks. */
function InvariantStatus() {
  const count = useRunState((s) => s.frame?.checks.length ?? 0);
  const violated = useRunState((s) => violatedInvariantName(s.frame));
  const isHighlighted = useUiState((c) => c.lessonHighlight?.panel === 'checks');
  const isHidden = useIsHiddenByQuestion('checks');
  const isViolated = useShownViolation() !== null;
  if (isHidden || !isHighlighted || count === 0) return null;
  const text = isViolated ? 'Invariant violated' : `${count} invariants${violated === '' ? ' hold' : ''}`;
  return (
    <div className="shell-checks" data-part="checks">
      <Chip
        tone={isViolated ? 'bad' : 'plain'}
        icon={isViolated ? OctagonAlert : ShieldCheck}
        aria-label={`${text}${isViolated ? `: ${violated}` : ''}. Open the invariants.`}
        onClick={() => openDrawer('checks')}
      >
        <span>{text}</span>
      </Chip>
    </div>
  );
}

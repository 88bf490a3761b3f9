// Banners for disabled protocol rules, a short timeout, a violation, a halted engine, a read-only run and a student copy.
import { History, Lock, OctagonAlert } from 'lucide-react';
import { violatedInvariantName } from '../../core/view/labels.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { takeOverRun, useOtherTabs } from '../../ui/state/runs/other-tabs.ts';
import { saveRunAsFile } from '../../ui/state/runs/save-run.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { useRunState, selectOriginalRun, isOldRun } from '../../ui/state/engine/run-state.ts';
import { formatEventNumber } from '../../base/index.ts';
import { isBrokenOnPurpose } from '../../core/sim/config/unsafe-config.ts';
import { Banner } from './Banner.tsx';
import { useIsHiddenByQuestion } from '../../ui/state/lecture/open-question.ts';
import { useShownViolation } from '../../ui/state/engine/shown-violation.ts';
import { goToViolation } from '../../ui/state/playback/step-playback.ts';
import { useBannerPlace } from './banner-place.ts';
import { isElectionTimeoutTooShort } from '../../core/sim/config/election-time.ts';
import { CONTINUE_OLD_RUN, OLD_RUN_EXPLANATION, OLD_RUN_TITLE } from '../../ui/state/runs/old-run.ts';
import { useContentItems } from '../../ui/state/content/published-items.ts';

// These banners need the settings table and the help texts, which the first step does not.
const RuleOffBanner = lazyComponent(async () => (await import('./RuleOffBanner.tsx')).RuleOffBanner);
const RuleCodeBanner = lazyComponent(async () => (await import('./RuleCodeBanner.tsx')).RuleCodeBanner);
const TimeoutBanner = lazyComponent(async () => (await import('./TimeoutBanner.tsx')).TimeoutBanner);
const StudentCopyBanner = lazyComponent(async () => (await import('./StudentCopyBanner.tsx')).StudentCopyBanner);

export function StatusBanners() {
  const hasShared = useContentItems(({ index }) => Object.values(index.copy ?? {}).some(({ shared }) => shared));
  const hasOriginalRun = useRunState((s) => selectOriginalRun(s)?.open !== undefined);
  const isUnsafe = useRunState((s) => s.frame !== null && isBrokenOnPurpose(s.frame.config));
  const hasCode = useRunState((s) => s.frame?.config.rules !== undefined);
  const isTimeoutTooShort = useRunState((s) => s.frame !== null && isElectionTimeoutTooShort(s.frame));
  return (
    <div role="region" aria-label="Run status" data-part="bands">
      <NoticeBoundary>{hasShared && <StudentCopyBanner />}</NoticeBoundary>
      <NoticeBoundary>{(isUnsafe || hasOriginalRun) && <RuleOffBanner />}</NoticeBoundary>
      <NoticeBoundary>{isTimeoutTooShort && <TimeoutBanner />}</NoticeBoundary>
      <NoticeBoundary>{hasCode && <RuleCodeBanner />}</NoticeBoundary>
      <HaltedBanner />
      <ViolationBanner />
      <ReadOnlyBanner />
      <OldRunBanner />
    </div>
  );
}

/** The banners, side by side. Renders nothing unless they belong in `place`. */
export function StatusRow({ place }: { readonly place: 'row' | 'header' }) {
  if (useBannerPlace() !== place) return null;
  return (
    <div className="status-row">
      <StatusBanners />
    </div>
  );
}

/** Only All panels has this banner. On the board, the violation is a step with a caption. */
function ViolationBanner() {
  const showsBoard = useUiState((c) => c.view === 'guided' || c.embed);
  const violation = useShownViolation();
  const event = useRunState((s) => s.frame?.event ?? 0);
  const invariant = useRunState((s) => violatedInvariantName(s.frame));
  const isHidden = useIsHiddenByQuestion('checks');
  if (violation === null || showsBoard || isHidden) return null;
  return (
    <Banner
      tone="bad"
      icon={OctagonAlert}
      title={`Violated at event ${formatEventNumber(violation.event)}: ${invariant}.`}
      shortTitle={`Violated: ${invariant}`}
      action={event !== violation.event + 1 && { label: 'Go to the violation', run: () => void goToViolation(violation) }}
    >
      {[violation.says, ...violation.facts].join(' ')}
    </Banner>
  );
}

function OldRunBanner() {
  if (!useRunState(isOldRun)) return null;
  return (
    <Banner tone="warn" icon={History} title={`${OLD_RUN_TITLE}.`} shortTitle="Read-only" action={CONTINUE_OLD_RUN}>
      {OLD_RUN_EXPLANATION}
    </Banner>
  );
}

function HaltedBanner() {
  const halted = useRunState((s) => (s.run?.ruleFailure ? null : (s.run?.halted ?? null)));
  if (halted === null) return null;
  return (
    <Banner
      tone="bad"
      icon={OctagonAlert}
      title="The simulator stopped with an internal error."
      action={{ label: 'Save the run', run: () => void saveRunAsFile() }}
    >
      {`${halted} The run is intact up to this point. Save it as a file to reproduce the error.`}
    </Banner>
  );
}

function ReadOnlyBanner() {
  const run = useRunState((s) => (s.run?.readOnly === true ? s.run.id : null));
  const last = useOtherTabs((o) => o.lastOwnershipChange);
  if (run === null) return null;
  const how = last?.run === run ? last.how : 'there';
  const { title, text } = READ_ONLY_MESSAGES[how];
  const action =
    how === 'deleted'
      ? { label: 'Save the run', run: () => void saveRunAsFile() }
      : { label: 'Continue here', run: () => void takeOverRun() };
  return (
    <Banner tone="warn" icon={Lock} title={title} action={action}>
      {text}
    </Banner>
  );
}

const READ_ONLY_MESSAGES = {
  there: {
    title: 'Open in another tab.',
    text: 'You can view, step through and save the run. To change it, use the other tab or continue here.',
  },
  taken: {
    title: 'Another tab took over this run.',
    text: 'That tab has your changes. You can still view, step through and save the run in this tab.',
  },
  left: { title: 'The other tab was closed.', text: 'You can continue the run here.' },
  deleted: { title: 'This run was deleted.', text: 'Another tab deleted it. To keep it, save it as a file.' },
} as const;

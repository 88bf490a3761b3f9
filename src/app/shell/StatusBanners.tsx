// Full-width banners for disabled protocol rules, a violation and its cause, a halted engine and a read-only run.
import { ChevronDown, ChevronUp, Hammer, Lock, OctagonAlert, type LucideIcon } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { repliesBeforeSync } from '../../core/sim/config.ts';
import { describeUnsafeQuorums } from '../../core/sim/quorums.ts';
import { describeRuleSwitch } from '../../core/sim/switches.ts';
import { saveRunAsFile, seekToEvent } from '../../ui/state/actions.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { takeOverRun, useOtherTabs } from '../../ui/state/other-tabs.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { formatInteger } from '../../base/units.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { CommandButton } from '../../ui/kit/CommandButton.tsx';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { migrateToCurrentEngine } from '../../ui/state/run-files.ts';

export function StatusBanners() {
  return (
    <div role="region" aria-label="State of the run" data-part="bands">
      <BrokenWorldBanner />
      <HaltedBanner />
      <ViolationBanner />
      <EngineFaultBanner />
      <ReadOnlyBanner />
    </div>
  );
}

const EARLY_REPLY_WARNINGS = {
  early: 'Answers leave a node before their records are synced (sync policy: early).',
  background: 'Answers leave a node at once, and its disk syncs now and then (sync policy: background).',
};

function BrokenWorldBanner() {
  const config = useRunState((s) => s.frame?.config);
  if (config === undefined) return null;
  const early = repliesBeforeSync(config) ? [EARLY_REPLY_WARNINGS[config.syncPolicy === 'early' ? 'early' : 'background']] : [];
  const warnings = [
    ...config.switches.map((name) => describeRuleSwitch(config.protocol, name)),
    ...early,
    describeUnsafeQuorums(config),
  ].filter((s) => s !== null);
  if (warnings.length === 0) return null;
  return (
    <Banner tone="bad" icon={Hammer} title={`Broken on purpose: this is not ${protocolUiTextsOf(config).family}.`} broken>
      {warnings.join(' ')}
    </Banner>
  );
}

function ViolationBanner() {
  const violation = useRunState((s) => s.frame?.violation ?? null);
  const event = useRunState((s) => s.frame?.event ?? 0);
  const continued = useRunState((s) => s.frame?.wentOn === true);
  const stopped = useRunState((s) => s.live && !s.run?.readOnly && !continued);
  const expectedByLesson = useUiState((c) => c.told);
  if (violation === null) return null;
  if (expectedByLesson)
    return (
      <Banner tone="bad" icon={OctagonAlert} title={`${violation.invariant} does not hold.`}>
        That is what the lesson is here to show.
      </Banner>
    );
  return (
    <Banner
      tone="bad"
      icon={OctagonAlert}
      title={`${violation.invariant} ${continued ? 'did' : 'does'} not hold at event ${formatInteger(violation.event)}.`}
      action={
        event !== violation.event + 1 ? (
          <Button size="sm" onClick={() => void seekToEvent(violation.event + 1)}>
            Show it
          </Button>
        ) : (
          stopped && <CommandButton command="goOn" size="sm" />
        )
      }
    >
      {continued ? `What follows is what it leads to. ${violation.says}` : `${violation.says} ${violation.facts.join(' ')}`}
    </Banner>
  );
}

function EngineFaultBanner() {
  const cause = useRunState((s) => s.frame?.violationCause ?? null);
  if (cause === null) return null;
  return (
    <Banner
      tone="warn"
      icon={OctagonAlert}
      title="An earlier engine."
      action={
        <Button size="sm" onClick={() => void migrateToCurrentEngine()}>
          Replay on engine {ENGINE_VERSION} as a new run
        </Button>
      }
    >
      {cause}
    </Banner>
  );
}

function HaltedBanner() {
  const halted = useRunState((s) => s.run?.halted ?? null);
  if (halted === null) return null;
  return (
    <Banner
      tone="bad"
      icon={OctagonAlert}
      title="The engine stopped on a fault of its own."
      action={
        <Button size="sm" onClick={() => void saveRunAsFile()}>
          Save the run
        </Button>
      }
    >
      {halted} The run up to here is intact; saved as a file, it shows the fault again.
    </Banner>
  );
}

function ReadOnlyBanner() {
  const run = useRunState((s) => (s.run?.readOnly === true ? s.run.id : null));
  const last = useOtherTabs((o) => o.last);
  if (run === null) return null;
  const { title, text } = READ_ONLY_MESSAGES[last?.run === run ? last.how : 'there'];
  return (
    <Banner
      tone="warn"
      icon={Lock}
      title={title}
      action={
        <Button size="sm" onClick={() => void takeOverRun()}>
          Go on here
        </Button>
      }
    >
      {text}
    </Banner>
  );
}

const READ_ONLY_MESSAGES = {
  there: {
    title: 'Open in another tab.',
    text: 'Here you can look at the run, step through it and save it. To change it, use the other tab, or go on here.',
  },
  taken: {
    title: 'You went on with this run in another tab.',
    text: 'All that you did here is stored. Here you can still look at the run, step through it and save it.',
  },
  left: { title: 'The other tab was closed.', text: 'You can go on with the run here.' },
} as const;

interface BannerProps {
  readonly tone: 'warn' | 'bad';
  readonly icon: LucideIcon;
  readonly title: string;
  readonly broken?: boolean;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

function Banner({ tone, icon: Icon, title, broken = false, action, children }: BannerProps) {
  // Only phones collapse the banner text, to leave room for the cluster diagram.
  const [expanded, setExpanded] = useState(false);
  return (
    <div className={`band${broken ? ' band-broken' : ''}`} data-tone={tone}>
      <Icon className="kit-icon" aria-hidden />
      <p className="band-text" data-whole={expanded || undefined}>
        <b>{title}</b>
        <span>{children}</span>
      </p>
      {action}
      <IconButton
        icon={expanded ? ChevronUp : ChevronDown}
        className="band-more"
        label={expanded ? 'Say less' : 'Say all of it'}
        variant="quiet"
        size="sm"
        aria-expanded={expanded}
        onClick={() => setExpanded(!expanded)}
      />
    </div>
  );
}

// Full-width banners for a deliberately broken world, a violation, a halted engine and a read-only run. Each stays while its condition
// holds.
import { ChevronDown, ChevronUp, FastForward, Hammer, Lock, OctagonAlert, type LucideIcon } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { answersEarly } from '../../core/sim/config.ts';
import { unsafeQuorums } from '../../core/sim/quorums.ts';
import { describeSwitch } from '../../core/sim/switches.ts';
import { termsOf } from '../../core/sim/terms.ts';
import { goOnAnyway, save, seek } from '../../ui/state/actions.ts';
import { useChoices } from '../../ui/state/choices.ts';
import { goOnHere, useOthers } from '../../ui/state/others.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { formatCount } from '../../ui/kit/format.ts';

export function Bands() {
  return (
    <div role="region" aria-label="State of the run" data-part="bands">
      <BrokenBand />
      <HaltedBand />
      <ViolationBand />
      <ReadOnlyBand />
    </div>
  );
}

const EARLY = {
  early: 'Answers leave a node before their records are synced (sync policy: early).',
  background: 'Answers leave a node at once, and its disk syncs now and then (sync policy: background).',
};

function BrokenBand() {
  const config = useRunState((s) => s.frame?.config);
  if (config === undefined) return null;
  const early = answersEarly(config) ? [EARLY[config.syncPolicy === 'early' ? 'early' : 'background']] : [];
  const says = [
    ...config.switches.map((name) => describeSwitch(config.protocol, name)),
    ...early.map((text) => termsOf(config)(text)),
    unsafeQuorums(config),
  ].filter((s) => s !== null);
  if (says.length === 0) return null;
  return (
    <Band tone="bad" icon={Hammer} title={termsOf(config)('Broken on purpose: this is not Paxos.')} broken>
      {says.join(' ')}
    </Band>
  );
}

function ViolationBand() {
  const violation = useRunState((s) => s.frame?.violation ?? null);
  const event = useRunState((s) => s.frame?.event ?? 0);
  const wentOn = useRunState((s) => s.frame?.wentOn === true);
  const stopped = useRunState((s) => s.live && !s.run?.readOnly && !wentOn);
  const told = useChoices((c) => c.told);
  if (violation === null) return null;
  if (told)
    return (
      <Band tone="bad" icon={OctagonAlert} title={`${violation.invariant} does not hold.`}>
        That is what the lesson is here to show.
      </Band>
    );
  return (
    <Band
      tone="bad"
      icon={OctagonAlert}
      title={`${violation.invariant} ${wentOn ? 'did' : 'does'} not hold at event ${formatCount(violation.event)}.`}
      action={
        event !== violation.event + 1 ? (
          <Button size="sm" onClick={() => void seek(violation.event + 1)}>
            Show it
          </Button>
        ) : (
          stopped && <GoOn />
        )
      }
    >
      {wentOn ? `What follows is what it leads to. ${violation.says}` : `${violation.says} ${violation.facts.join(' ')}`}
    </Band>
  );
}

function GoOn() {
  return (
    <Button
      size="sm"
      icon={FastForward}
      keys="goOn"
      tooltip="See what it leads to: the check stays broken, and stops the run no more"
      onClick={() => void goOnAnyway()}
    >
      Go on anyway
    </Button>
  );
}

function HaltedBand() {
  const halted = useRunState((s) => s.run?.halted ?? null);
  if (halted === null) return null;
  return (
    <Band
      tone="bad"
      icon={OctagonAlert}
      title="The engine stopped on a fault of its own."
      action={
        <Button size="sm" onClick={() => void save()}>
          Save the run
        </Button>
      }
    >
      {halted} The run up to here is intact; saved as a file, it shows the fault again.
    </Band>
  );
}

function ReadOnlyBand() {
  const run = useRunState((s) => (s.run?.readOnly === true ? s.run.id : null));
  const last = useOthers((o) => o.last);
  if (run === null) return null;
  const { title, text } = ELSEWHERE[last?.run === run ? last.how : 'there'];
  return (
    <Band
      tone="warn"
      icon={Lock}
      title={title}
      action={
        <Button size="sm" onClick={() => void goOnHere()}>
          Go on here
        </Button>
      }
    >
      {text}
    </Band>
  );
}

const ELSEWHERE = {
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

interface BandProps {
  readonly tone: 'warn' | 'bad';
  readonly icon: LucideIcon;
  readonly title: string;
  readonly broken?: boolean;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

function Band({ tone, icon: Icon, title, broken = false, action, children }: BandProps) {
  // Applies only on phones, where the text is collapsed to leave room for the cluster.
  const [whole, setWhole] = useState(false);
  return (
    <div className={`band${broken ? ' band-broken' : ''}`} data-tone={tone}>
      <Icon className="kit-icon" aria-hidden />
      <p className="band-text" data-whole={whole || undefined}>
        <b>{title}</b>
        <span>{children}</span>
      </p>
      {action}
      <IconButton
        icon={whole ? ChevronUp : ChevronDown}
        className="band-more"
        label={whole ? 'Say less' : 'Say all of it'}
        look="quiet"
        size="sm"
        aria-expanded={whole}
        onClick={() => setWhole(!whole)}
      />
    </div>
  );
}

// What a lesson says of its run by itself: that every rule is on where the story was told broken before, and what a check found where it
// stopped the run. Both come from the engine, not from the lesson's prose.
import { useEffect } from 'react';
import { OctagonAlert, ShieldCheck } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { isBroken } from '../../../core/sim/config.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

/** What turns a rule off in a scenario's text. */
const BREAKS = /\bbreak=|\bsync-policy=(early|background)/;

/** Where a run begins after one that was broken on purpose, of which a band told: that this one is not. */
export function Rules({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const config = useRunState((s) => s.frame?.config);
  const before = [lesson.scenario, ...lesson.stops.slice(0, stop).flatMap((s) => s.scenario ?? [])];
  const begins = lesson.stops[stop]!.scenario !== undefined;
  if (config === undefined || !begins || !before.some((text) => BREAKS.test(text))) return null;
  if (isBroken(config)) return null;
  return (
    <p className="lesson-rules">
      <ShieldCheck className="kit-icon" aria-hidden />
      In this run every rule is on.
    </p>
  );
}

/** The violation that the stop is there to show, with the two facts that disagree. */
export function Found() {
  const violation = useRunState((s) => (s.frame?.wentOn === true ? null : (s.frame?.violation ?? null)));
  const shown = violation !== null;
  useEffect(() => {
    if (!shown) return undefined;
    tell(true);
    return () => tell(false);
  }, [shown]);
  if (violation === null) return null;
  const { invariant, says, facts } = violation;
  return (
    <section className="lesson-found" aria-label={`${invariant} does not hold`}>
      <OctagonAlert className="kit-icon" aria-hidden />
      <div>
        <p>
          <b>The check {invariant} stopped the run here.</b> {says}
        </p>
        <ol>
          {facts.map((fact, i) => (
            <li key={i}>{fact}</li>
          ))}
        </ol>
      </div>
    </section>
  );
}

function tell(told: boolean): void {
  useChoices.setState((c) => {
    c.told = told;
  });
}

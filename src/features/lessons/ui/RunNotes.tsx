// Notices in the lesson panel that depend on the simulation's state rather than on the lesson text.
import { useEffect } from 'react';
import { OctagonAlert, ShieldCheck } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { isUnsafeConfig } from '../../../core/sim/config.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

/** Matches a scenario setting that disables a protocol rule. */
const BROKEN_RULE_PATTERN = /\bbreak=|\bsync-policy=(early|background)/;

/** Tells the student that all protocol rules are enabled again, when the lesson's previous run had a rule disabled. */
export function RulesReenabledNotice({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const config = useRunState((s) => s.frame?.config);
  const before = [lesson.scenario, ...lesson.stops.slice(0, stop).flatMap((s) => s.scenario ?? [])];
  const startsNewRun = lesson.stops[stop]!.scenario !== undefined;
  if (config === undefined || !startsNewRun || !before.some((text) => BROKEN_RULE_PATTERN.test(text))) return null;
  if (isUnsafeConfig(config)) return null;
  return (
    <p className="lesson-rules">
      <ShieldCheck className="kit-icon" aria-hidden />
      In this run every rule is on.
    </p>
  );
}

/** Shows the invariant violation at the current lesson step, with the two facts that conflict. */
export function LessonViolationNotice() {
  const violation = useRunState((s) => (s.frame?.wentOn === true ? null : (s.frame?.violation ?? null)));
  const shown = violation !== null;
  useEffect(() => {
    if (!shown) return undefined;
    useUiState.setState({ told: true });
    return () => useUiState.setState({ told: false });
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

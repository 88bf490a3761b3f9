// The result of Check: the first problem with its call, or that nothing was found.
import { useEffect, useRef, type PropsWithChildren } from 'react';
import { formatInteger, formatWordList, nodeName } from '../../../base/index.ts';
import type { RuleFailure } from '../../../consensus/rule-code.ts';
import { formatCall } from '../../../core/rule-code/format-call.ts';
import { describeProperty } from '../../../core/rule-code/properties.ts';
import { reveal } from '../../../ui/kit/focus.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { DraftCheck } from '../job/check-draft.ts';
import { titleOfFinding } from '../model/finding-title.ts';
import type { Level } from '../model/ladder/level.ts';
import { findLevel } from '../model/ladder/levels.ts';
import type { ReportedCall } from '../model/run-evidence.ts';
import { useEditor, type EditorDocument } from '../state/editor-store.ts';
import { signatureOf } from './api-help.ts';
import { ConsoleOutput, Slips } from './CallInspection.tsx';
import { CodeText } from './CodeText.tsx';
import { WrongCall } from './WrongCall.tsx';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

interface VerdictProps {
  readonly check: DraftCheck;
  readonly level: Level | undefined;
}

export function CheckResult({ document, source }: { readonly document: EditorDocument; readonly source: string }) {
  const { check, jobError, isIntroducing, isChecking } = useEditor();
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => reveal(ref.current), [check, jobError]);
  if (jobError !== null)
    return (
      <div ref={ref} className="check-result" data-tone="bad" role="alert">
        <b>Your code was not checked.</b> {jobError}
      </div>
    );
  if (check === null || isIntroducing) return null;
  const isOutdated = check.source !== source;
  const isEmpty = check.coverage?.functions.length === 0;
  const tone = check.problems.length > 0 || isEmpty ? 'bad' : 'ok';
  // A repeated check is announced again, even if its result is the same.
  const Content = isChecking ? 'div' : Announced;
  return (
    <div ref={ref} className="check-result" data-tone={isOutdated || isChecking ? undefined : tone} role="group" aria-label="Result">
      {isOutdated && <span className="check-outdated">Outdated</span>}
      <Content>
        <Slips inspection={check.inspection} />
        <Verdict check={check} level={findLevel(document.levelId ?? '')} />
        {check.warnings.map(({ line, message }) => (
          <p key={`${line} ${message}`}>
            Warning in line {line}: {message}
          </p>
        ))}
      </Content>
    </div>
  );
}

const Announced = ({ children }: PropsWithChildren) => <Status as="div">{children}</Status>;

const Summary = ({ title, text }: { readonly title: string; readonly text: string }) => (
  <p>
    <b>{title}</b> <CodeText text={text} />
  </p>
);

function Verdict({ check, level }: VerdictProps) {
  const isRuleWithheld = useEditor((s) => s.isRuleWithheld);
  const [problem] = check.problems;
  const hasSlip = check.inspection !== null && check.inspection.slips.length > 0;
  // After a slip in JavaScript, a verdict about Paxos would send the student to change logic that may be right.
  if (level !== undefined && hasSlip && check.reported !== null)
    return (
      <>
        <p>That may be why this call goes wrong. Correct it first, and then check again.</p>
        <WrongCall reported={check.reported} />
        <ConsoleOutput inspection={check.inspection} />
      </>
    );
  switch (problem?.kind) {
    case undefined:
      return <NothingFound check={check} level={level} />;
    case 'failure':
      return (
        <>
          <Failure failure={problem.failure} />
          <ConsoleOutput inspection={check.inspection} />
          {check.run === null && <EarlierRunNote source={check.source} />}
        </>
      );
    case 'missing-function':
      return <Summary title="A function is missing." text={`This level needs \`${signatureOf(problem.functionName)}\`.`} />;
    case 'scenario': {
      const text = check.levelOutcome?.kind === 'violation' ? check.levelOutcome.violation.says : `Its goal: ${level!.goal.description}`;
      return <Mistake title="The scenario fails." text={text} check={check} />;
    }
    case 'regression':
      return <Mistake title={`Your code fails the earlier level “${findLevel(problem.levelId)!.title}”.`} check={check} />;
    case 'finding':
      if (check.levelOutcome?.kind === 'success') return <Mistake title="The scenario succeeds, but another case fails." check={check} />;
      return <Mistake title={titleOfFinding(problem.finding.property, check, isRuleWithheld)} check={check} />;
  }
}

function NothingFound({ check: { coverage }, level }: VerdictProps) {
  if (coverage === undefined) return <Summary title="Level passed." text={level!.goal.description} />;
  const { functions, calls } = coverage;
  if (functions.length === 0)
    return <Summary title="Nothing to check." text="The code replaces no rule. Press Ctrl+Space on an empty line to add a function." />;
  const names = functions.length > 3 ? `${functions.length} functions` : formatWordList(functions.map((name) => `\`${name}\``));
  return (
    <Summary
      title="Nothing found."
      text={`Check tried ${names} on ${formatInteger(calls)} inputs, some from runs with faults. This is not a proof.`}
    />
  );
}

function Failure({ failure: { line, message, input } }: { readonly failure: RuleFailure }) {
  return (
    <>
      <p>
        <b>{line === null ? 'Error.' : `Error in line ${line}.`}</b> {message}
      </p>
      {input !== null && (
        <p className="check-call">
          The call was <code>{formatCall(input)}</code>.
        </p>
      )}
    </>
  );
}

/** Code with an error gets no run, so the captions may still describe the calls of another version. */
function EarlierRunNote({ source }: { readonly source: string }) {
  const sourceOnBoard = useRunState((s) => s.frame?.config.rules?.source);
  return sourceOnBoard !== undefined && sourceOnBoard !== source && <p>The board still shows a run of your earlier code.</p>;
}

/** Shows the harm and the call first. In a level, the student gets a chance to derive the rule from them. */
function Mistake({ title, text = '', check }: { readonly title: string; readonly text?: string; readonly check: DraftCheck }) {
  const isRuleWithheld = useEditor((s) => s.isRuleWithheld);
  const { reported, harm, run } = check;
  const isHarmless = run === null || run.outcome === 'success';
  return (
    <>
      <Summary title={title} text={isHarmless ? 'Synod found no run in which this call causes harm.' : (harm?.text ?? text)} />
      {reported !== null && <WrongCall reported={reported} />}
      <ConsoleOutput inspection={check.inspection} />
      {reported !== null && !isRuleWithheld && <BrokenRule reported={reported} check={check} />}
    </>
  );
}

function BrokenRule({ reported: { property, otherCall }, check }: { readonly reported: ReportedCall; readonly check: DraftCheck }) {
  const count = check.problems.filter((problem) => 'finding' in problem).length;
  const sentences = [describeProperty(property, !modeOf(check).hasLog)];
  if (otherCall?.name === 'isElected' || otherCall?.name === 'isChosen') {
    const nodes = formatWordList(otherCall.args[1].map(({ from }) => nodeName(from)));
    sentences.push(`Here, \`${otherCall.name}\` returns true for a separate quorum: ${nodes}.`);
  }
  if (count > 1) sentences.push(`(Finding 1 of ${count}. Repair it to see the next.)`);
  return <Summary title="Rule:" text={sentences.join(' ')} />;
}

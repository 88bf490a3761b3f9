// The result of Check: the first problem with its call, or that nothing was found.
import { useEffect, useRef, type PropsWithChildren } from 'react';
import { formatInteger, formatWordList, verbatim } from '../../../base/index.ts';
import type { RuleCall, RuleFailure } from '../../../consensus/rule-code.ts';
import type { RuleFinding } from '../../../core/rule-code/check-rules.ts';
import { formatCall, formatResult } from '../../../core/rule-code/format-call.ts';
import { RULE_PROPERTIES, type RulePropertyId, describeProperty } from '../../../core/rule-code/properties.ts';
import { reveal } from '../../../ui/kit/focus.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import type { DraftCheck } from '../job/check-draft.ts';
import type { Level } from '../model/ladder/level.ts';
import { findLevel } from '../model/ladder/levels.ts';
import { useEditor, type EditorDocument } from '../state/editor-store.ts';
import { signatureOf } from './api-help.ts';
import { CodeText } from './CodeText.tsx';
import { modeOf } from '../../../core/sim/protocol-catalog.ts';

/** In any other finding, a missing fsync() would look like the cause. */
const SYNC_PROPERTIES: readonly RulePropertyId[] = ['prepare-waits-for-fsync', 'accept-waits-for-fsync'];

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
        <Verdict check={check} level={findLevel(document.levelId ?? '')} />
        {check.warnings.map(({ line, message }) => (
          <p key={`${line} ${message}`}>
            Warning in line {line}: {verbatim(message)}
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
  const [problem] = check.problems;
  switch (problem?.kind) {
    case undefined:
      return <NothingFound check={check} level={level} />;
    case 'failure':
      return <Failure failure={problem.failure} />;
    case 'missing-function':
      return <Summary title="A function is missing." text={`This level needs \`${signatureOf(problem.functionName)}\`.`} />;
    case 'scenario': {
      const text = check.levelOutcome?.kind === 'violation' ? check.levelOutcome.violation.says : `Its goal: ${level!.goal.description}`;
      return <Summary title="The scenario fails." text={text} />;
    }
    case 'regression':
      return (
        <Finding
          title={`Your code fails the earlier level “${findLevel(problem.levelId)!.title}”.`}
          finding={problem.finding}
          check={check}
        />
      );
    case 'finding': {
      const title = RULE_PROPERTIES[problem.finding.property].kind === 'safety' ? 'Unsafe.' : 'Can stall.';
      return (
        <Finding
          title={check.levelOutcome?.kind === 'success' ? 'The scenario succeeds, but another case fails.' : title}
          finding={problem.finding}
          check={check}
        />
      );
    }
  }
}

function NothingFound({ check: { coverage }, level }: VerdictProps) {
  if (coverage === undefined) return <Summary title="Level passed." text={level!.goal.description} />;
  const { functions, calls } = coverage;
  if (functions.length === 0)
    return <Summary title="Nothing to check." text="The code replaces no rule. Press Ctrl+Space on an empty line to add a function." />;
  const names = functions.length > 3 ? `${functions.length} functions` : formatWordList(functions.map((name) => `\`${name}\``));
  return <Summary title="Nothing found." text={`Check tried ${names} on ${formatInteger(calls)} small inputs. This is not a proof.`} />;
}

function Failure({ failure: { line, message, input } }: { readonly failure: RuleFailure }) {
  return (
    <>
      <p>
        <b>{line === null ? 'Error.' : `Error in line ${line}.`}</b> {verbatim(message)}
      </p>
      {input !== null && (
        <p className="check-call">
          The call was <code>{verbatim(formatCall(input))}</code>.
        </p>
      )}
    </>
  );
}

function Finding({ title, finding, check }: { readonly title: string; readonly finding: RuleFinding; readonly check: DraftCheck }) {
  const others = check.problems.filter((problem) => 'finding' in problem).length - 1;
  const remainder = others === 0 ? '' : ` (Finding 1 of ${others + 1}.)`;
  return (
    <>
      <Summary title={title} text={describeProperty(finding.property, !modeOf(check).hasLog) + remainder} />
      <Call prefix="For example, " call={finding.call} mentionsSync={SYNC_PROPERTIES.includes(finding.property)} />
      {finding.otherCall !== undefined && <Call prefix="Other nodes also form a quorum: " call={finding.otherCall} />}
      {(check.run === null || check.run.outcome === 'success') && <p>Synod found no run in which this call causes harm.</p>}
    </>
  );
}

interface CallProps {
  readonly prefix: string;
  readonly call: RuleCall;
  readonly mentionsSync?: boolean;
}

const Call = ({ prefix, call, mentionsSync = false }: CallProps) => (
  <p className="check-call">
    {prefix}
    <code>{verbatim(formatCall(call))}</code> <span translate="no">{verbatim(formatResult(call, { mentionsSync }))}.</span>
  </p>
);

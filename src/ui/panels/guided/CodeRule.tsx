// Takes the place of the pseudocode in a run with rule code: the functions that the step calls, with their executed lines.
import { formatWordList, nodeName } from '../../../base/index.ts';
import { CODE_NOOP, type RuleFailure } from '../../../consensus/rule-code.ts';
import { nameEntry } from '../../../core/claims/entry-names.ts';
import type { StepCall } from '../../../core/claims/rule-code-claims.ts';
import { formatCall, formatResult } from '../../../core/rule-code/format-call.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { ViolatedInvariant } from './ViolatedInvariant.tsx';
import './code-rule.css';

interface CodeRuleProps {
  readonly source: string;
  readonly step: Step | null;
  readonly isReadOnly: boolean;
}

export function CodeRule({ source, step, isReadOnly }: CodeRuleProps) {
  const lines = source.split(/\r\n|[\n\r\u2028\u2029]/);
  const calls = (step?.calls ?? []).filter((call, _, all) => all.find((other) => other.call.name === call.call.name) === call);
  const failure = step?.claims.find((claim) => claim.kind === 'code-failed')?.failure;
  return (
    <div className="pseudocode code-rule" role="group" aria-label="Rule">
      {calls.map((call) => (
        <CallView key={call.call.name} stepCall={call} lines={lines} />
      ))}
      {failure !== undefined && <FailureView failure={failure} lines={lines} />}
      {failure === undefined && calls.length === 0 && <p>This step shows no call of your code.</p>}
      <ViolatedInvariant />
      {!isReadOnly && (
        <div>
          <CommandButton command="editRules" size="sm" />
        </div>
      )}
    </div>
  );
}

function CallView({ stepCall, lines }: { readonly stepCall: StepCall; readonly lines: readonly string[] }) {
  const { node, call, entriesByValue, isWrong, firstLine, lastLine } = stepCall;
  // The executed lines of helper functions lie outside the function.
  const shown = lines.map((_, i) => i + 1).filter((line) => (line >= firstLine && line <= lastLine) || call.lines.includes(line));
  const values = Object.entries(entriesByValue).flatMap(([name, entry]) => (name === CODE_NOOP ? [] : `'${name}' is ${nameEntry(entry)}`));
  return (
    <div data-wrong={isWrong || undefined}>
      <div className="pseudocode-title">
        <TranslatableText text={`Your code at ${nodeName(node)}${isWrong ? ', where it goes wrong' : ''}`} />
      </div>
      <ol>
        {shown.map((line) => (
          <SourceLine key={line} line={line} text={lines[line - 1]!} isExecuted={call.lines.includes(line)} />
        ))}
      </ol>
      <p>
        <code>{formatCall(call)}</code> <b translate="no">{formatResult(call)}.</b>
      </p>
      {values.length > 0 && <p>In this call, {formatWordList(values)}.</p>}
    </div>
  );
}

function FailureView({ failure: { line, input }, lines }: { readonly failure: RuleFailure; readonly lines: readonly string[] }) {
  return (
    <div data-wrong>
      <div className="pseudocode-title">Where your code fails</div>
      {line !== null && (
        <ol>
          <SourceLine line={line} text={lines[line - 1] ?? ''} isExecuted />
        </ol>
      )}
      {input !== null && (
        <p>
          The call was <code>{formatCall(input)}</code>.
        </p>
      )}
    </div>
  );
}

function SourceLine({ line, text, isExecuted }: { readonly line: number; readonly text: string; readonly isExecuted: boolean }) {
  return (
    <li data-taken={isExecuted || undefined}>
      <span className="mono">{line}</span>
      <code>{text}</code>
      {isExecuted && <span className="unseen"> (executed)</span>}
    </li>
  );
}

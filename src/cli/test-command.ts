// `synod test`: checks rule code, and can write a run that shows the harm of a finding.
import { capitalize, formatWordList, pluralize } from '../base/index.ts';
import { RULE_FUNCTION_NAMES, type RuleInput } from '../consensus/rule-code.ts';
import { inspectRuleCall } from '../consensus/rule-sandbox.ts';
import { checkRules, type RuleFinding, type RuleReport } from '../core/rule-code/check-rules.ts';
import { formatFailure, formatFinding } from '../core/rule-code/format-call.ts';
import { formatInspectedCall } from '../core/rule-code/format-inspection.ts';
import { RULE_PROPERTIES } from '../core/rule-code/properties.ts';
import { toPublicReport } from '../core/rule-code/public-report.ts';
import { demonstrateFinding } from '../addons/build-paxos/model/demonstration/demonstrate.ts';
import { describeWrongKind } from '../runtime/files/file-kinds.ts';
import { decodeSourceFile } from '../runtime/files/file-text.ts';
import { unwrapOrReject, UserFacingError } from '../runtime/host/rejected-error.ts';
import { loadRuleSandbox } from '../runtime/sandbox/load-sandbox.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type CommandOptions, type ExitCode } from './commands.ts';
import { displayNameOf, runScenarioFile, readInputBytes } from './files.ts';
import { rejectProtectedOutput } from './work-protection.ts';
import { printJson, printStderr, printStdout, writeOutput } from './output.ts';
import { withProgress } from './progress-reporter.ts';
import { recordScenarioTrace } from './run-command.ts';

export async function testCommand({ files, json, run }: CommandOptions<'test'>): Promise<ExitCode> {
  if (run === '-') throw new UsageError('--run needs a file name, because the report goes to standard output.');
  const name = displayNameOf(files[0]!);
  const source = unwrapOrReject(decodeSourceFile(readInputBytes(files[0]!), name));
  rejectProtectedOutput(run);
  await loadRuleSandbox();
  const report = checkRules(source);
  for (const { line, message } of report.warnings) printStderr(`${name}, line ${line}: warning: ${message}`);
  const result = toPublicReport(report);
  if (!result.ok) {
    const wrongKind = describeWrongKind(source, name, ['code']);
    throw new UserFacingError(wrongKind ?? `${name}: ${result.error}`);
  }
  if (json) printJson(result.value);
  else printStdout(formatReport(report, source));
  if (run !== null) await writeDemonstration(source, report.findings, run);
  else if (!json && report.findings.length > 0) printStderr('Add --run FILE to search for a run that shows the harm.');
  return result.value.verdict === 'nothing-found' ? EXIT_CODES.success : EXIT_CODES.problemFound;
}

const indent = (text: string): string => text.replace(/^/gm, '  ');

function formatReport({ functions, failures, findings, calls }: RuleReport, source: string): string {
  const sourceLines = source.split('\n');
  const withInspection = (text: string, call: RuleInput | null): string =>
    call === null ? text : formatInspectedCall(text, inspectRuleCall(source, call));
  const problems = [
    ...failures.map(
      (failure) => `Error in ${failure.input?.name ?? 'the code'}\n${indent(withInspection(formatFailure(failure), failure.input))}`,
    ),
    ...findings.map((finding) => {
      const { kind, functionName } = RULE_PROPERTIES[finding.property];
      const executed = finding.call.lines.map((line) => `${String(line).padStart(4)} | ${sourceLines[line - 1] ?? ''}`.trimEnd());
      const details = [
        withInspection(formatFinding(finding), finding.call),
        ...(executed.length === 0 ? [] : ['Executed lines:', ...executed]),
      ];
      return `${capitalize(kind)} finding in ${functionName} (${finding.property})\n${indent(details.join('\n'))}`;
    }),
  ];
  const omitted = RULE_FUNCTION_NAMES.filter((name) => !functions.includes(name));
  const count = problems.length === 0 ? 'Nothing' : pluralize(problems.length, 'problem');
  const summary = `${count} found in ${pluralize(calls, 'call')} of ${formatWordList(functions)}.`;
  return [...problems, omitted.length === 0 ? summary : `${summary}\nThe built-in rule applies to ${formatWordList(omitted)}.`].join(
    '\n\n',
  );
}

/** Writes the trace of the first finding that has a demonstration. */
async function writeDemonstration(source: string, findings: readonly RuleFinding[], file: string): Promise<void> {
  for (const finding of findings) {
    const demonstration = demonstrateFinding(source, finding, { oneValue: false });
    if (demonstration === null) continue;
    const scenario = await runScenarioFile({ name: file, text: demonstration.scenario });
    await withProgress('test', false, async (reporter) => {
      const { trace } = await recordScenarioTrace(scenario, null, reporter);
      await writeOutput(file, [trace]);
    });
    printStderr(
      `${file} shows a ${demonstration.outcome} for ${finding.property}, and includes the code. Open it in the page, or use “synod show --steps”.`,
    );
    return;
  }
  printStderr(
    `${file} was not written, because ${findings.length === 0 ? 'there is no finding to show' : 'no run was found that shows the harm'}.`,
  );
}

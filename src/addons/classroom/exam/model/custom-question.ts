// Turns a teacher's table into a question with a written answer. The key and every reason come from the table solver.
import { capitalize, errorResult, explainSingleNumberBallots, ok, phrase, pluralize, type Result } from '../../../../base/index.ts';
import { describeChosenPrefix, hasTerms, listTableSlots, writtenSlotOf, type LogTable } from '../../../../core/table/log-table.ts';
import { answerTable } from '../../../tables/model/table-answers.ts';
import { tableSolverOf, type TableFinding } from '../../../../core/table/table-solver.ts';
import { findCustomTableProblem } from './exam-request.ts';
import { GAP_ASSUMPTIONS_MESSAGE, NO_LEADER_MESSAGE } from './paxos/wording.ts';
import type { ByTopic, ExamQuestion, QuestionKind, QuestionTopic, SolutionStep } from './question.ts';
import { listRecipes } from './recipes.ts';

const POSSIBLE_PROMPT = 'Can the protocol reach this state?';
const HISTORY_HINT = 'If an answer depends on events that the table does not show, say so.';

// Each prompt states the solver's assumptions (docs/reference/table-solvers.md).
const PAXOS_PROMPTS: ByTopic<string> = {
  possible: `The leaders may propose any value in a gap. ${POSSIBLE_PROMPT}`,
  chosen: `Which values are chosen, and in which slots? ${HISTORY_HINT}`,
  elected: 'Which nodes can become the next leader?',
  proposed: `${NO_LEADER_MESSAGE} For each slot, which values must or may the next leader propose, and may it write a new entry?`,
  lost: `Messages may still be in flight. Which values can be lost, because another value can be chosen in their slot? ${HISTORY_HINT}`,
  gaps: `${NO_LEADER_MESSAGE} ${GAP_ASSUMPTIONS_MESSAGE} In which slots is there a majority whose promises make the next leader propose a no-op?`,
};

const RAFT_PROMPTS: ByTopic<string> = {
  possible: POSSIBLE_PROMPT,
  chosen: `No server has a higher term than the table shows or requires, and an entry on every server counts as committed. Which entries are committed? ${HISTORY_HINT}`,
  elected: `${NO_LEADER_MESSAGE} Which servers can become the next leader, in any higher term?`,
  proposed: `${NO_LEADER_MESSAGE} For each index, which entries must or may the next leader keep, and may it write a new entry?`,
  lost: `${NO_LEADER_MESSAGE} Which entries can still be lost?`,
};

/** Fails unless the solver settles every line of the solution. An answer that provably depends on the history counts as settled. */
export function makeCustomQuestion({ protocol, topic, difficulty }: QuestionKind, table: LogTable): Result<ExamQuestion> {
  const problem = findCustomTableProblem(table) ?? findStateProblem(table, topic);
  if (problem !== null) return errorResult(problem);
  const findings =
    topic === 'gaps'
      ? listNoOpFindings(table)
      : answerTable(table, tableSolverOf(table)).find(({ question }) => question === topic)!.findings;
  const unsettled = findings.find(({ verdict, dependsOnHistory }) => verdict === 'undecided' && dependsOnHistory !== true);
  if (unsettled !== undefined)
    return errorResult(`The solver has no definite answer for ${unsettled.subject}. ${unsettled.reason} Change the table or the topic.`);
  const kind = { protocol, topic, difficulty };
  const prompt = (hasTerms(table) ? RAFT_PROMPTS : PAXOS_PROMPTS)[topic]!;
  const answer = topic === 'possible' ? findings : findings.filter(({ verdict }) => verdict !== 'no');
  return ok({
    kind,
    misconception: '',
    exposedMisconceptions: [],
    setup: describeTable(table),
    table,
    prompt,
    openPrompt: `${prompt} Justify your answer.`,
    options: [{ text: topic === 'possible' ? `${answer[0]!.outcome}.` : formatAnswer(answer), refutation: '', misconception: null }],
    correctIndex: 0,
    rule: listRecipes(kind)[0]!.template.rule,
    solution: findings.map((finding) => toStep(finding, answer.includes(finding))),
  });
}

function findStateProblem(table: LogTable, topic: QuestionTopic): string | null {
  const { verdict, reason } = tableSolverOf(table).decide(table, { kind: 'possible' });
  if (verdict === 'undecided') return `The solver has no definite answer to whether the state is possible. ${reason} Change the table.`;
  return verdict === 'no' && topic !== 'possible'
    ? `The state is impossible. ${reason} Change the table, or ask whether the state is possible.`
    : null;
}

function listNoOpFindings(table: LogTable): TableFinding[] {
  return listTableSlots(table).map((slot) => {
    const claim = { kind: 'noOp', slot } as const;
    const decision = tableSolverOf(table).decide(table, claim);
    return {
      ...decision,
      claim,
      subject: `slot ${writtenSlotOf(table, slot)}`,
      outcome: decision.verdict === 'yes' ? 'No-op possible' : 'Never a no-op',
    };
  });
}

/** Unlike the summary in the table editor, the key lists every finding. */
function formatAnswer(findings: readonly TableFinding[]): string {
  const subjectsWith = (outcome: string): string[] => findings.flatMap((finding) => (finding.outcome === outcome ? finding.subject : []));
  const outcomes = [...new Set(findings.map(({ outcome }) => outcome))];
  return outcomes.map((outcome) => `${outcome}: ${subjectsWith(outcome).join(', ')}.`).join(' ') || 'None.';
}

function toStep({ claim, subject, outcome, reason, lastSlot = 0 }: TableFinding, isInAnswer: boolean): SolutionStep {
  return {
    label: claim.kind === 'elected' ? subject : capitalize(subject),
    verdict: outcome,
    isInAnswer,
    reason: 'slot' in claim && lastSlot > claim.slot ? `${reason} The rest of the range has the same verdict.` : reason,
    evidence: null,
  };
}

function describeTable(table: LogTable): string {
  const { rows } = table;
  if (hasTerms(table))
    return `A Raft cluster has ${pluralize(rows.length, 'server')}. The table shows their logs on disk, with the term of each entry.`;
  const hasOwners = rows.some((row) =>
    [row.promised, ...row.entries.map((entry) => entry?.ballot)].some((ballot) => (ballot?.node ?? 0) > 0),
  );
  const order = hasOwners
    ? (explainSingleNumberBallots() ?? `${phrase('Ballots')} are ordered by round, and then by node.`)
    : `${phrase('Ballots')} are whole numbers.`;
  return `A Multi-Paxos cluster has ${pluralize(rows.length, 'acceptor')}. Each cell has the value that the acceptor last accepted in that slot and its ${phrase('ballot')}, or is empty. ${order} ${describeChosenPrefix(table)}`.trimEnd();
}

// The answers about messages, whether a text lists them in time order or in one row for each acceptor.
import { formatWordList } from '../../../../base/index.ts';
import type { TableAnswer, TableFinding, TableDecision } from '../../../../core/table/table-solver.ts';

/** A rule switch with which the engine has played an impossible example. */
export interface SwitchOffer {
  readonly ruleSwitch: string;
  readonly description: string;
  readonly scenario: string;
}

/** A run that differs from the text as its description says. */
export interface RunOffer {
  readonly description: string;
  readonly scenario: string;
}

/** The added or delayed requests with which an example that is not possible as drawn would be legal. */
export interface CompletionFootnote {
  readonly description: string;
  readonly inferences: readonly string[];
  readonly scenario: string | null;
}

export interface MessageFinding extends TableFinding {
  /** The first line that breaks a rule, or at which the answer becomes undecided. Rows of messages have none. */
  readonly line?: number;
  /** The rule of the specification that the line breaks, such as `L3`. */
  readonly rule?: string;
  /** What the completion adds to the text, as sentences. */
  readonly inferences?: readonly string[];
  /** How the run differs from the text, or why there is no run, as sentences. */
  readonly runNotes?: readonly string[];
  readonly switchOffers?: readonly SwitchOffer[];
  /** What really happens in an impossible example, if the nodes follow the rules. */
  readonly correctedRun?: RunOffer;
  /** The first lines of a legal example that the engine cannot play to its end. */
  readonly partialRun?: RunOffer;
  readonly completion?: CompletionFootnote;
}

export interface MessageAnswer extends TableAnswer {
  readonly findings: readonly MessageFinding[];
}

const VERDICT_TEXTS = {
  yes: { summary: 'Yes.', outcome: 'Possible' },
  no: { summary: 'No.', outcome: 'Impossible' },
  undecided: { summary: 'Undecided.', outcome: 'Undecided' },
};

export function answerPossible(decision: TableDecision, details: Partial<MessageFinding> = {}): MessageAnswer {
  const { summary, outcome } = VERDICT_TEXTS[decision.verdict];
  const finding = { ...decision, claim: { kind: 'possible' }, subject: 'this sequence', outcome, scenario: null, ...details } as const;
  return { question: 'possible', title: 'Is this sequence possible?', summary, findings: [finding] };
}

const MAX_SUMMARY_SUBJECTS = 12;

/** Returns, for example, “Chosen: slot 1 (red) and slot 2 (blue). Not chosen: slot 3 (green).” */
export function summarizeOutcomes(findings: readonly MessageFinding[]): string {
  const sentences = [...new Set(findings.map(({ outcome }) => outcome))].sort().map((outcome) => {
    const subjects = findings.filter((finding) => finding.outcome === outcome).map(({ subject }) => subject);
    return `${outcome}: ${formatWordList(subjects, MAX_SUMMARY_SUBJECTS)}.`;
  });
  return sentences.join(' ') || 'None.';
}

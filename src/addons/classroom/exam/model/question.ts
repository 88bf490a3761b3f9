// An exam question about a table of logs.
import type { LogTable } from '../../../../core/table/log-table.ts';
import type { TableClaim } from '../../../../core/table/table-solver.ts';
import { PROTOCOL_NAMES, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

/** The topics that every protocol has. A command such as `synod exam raft` stands for exactly these. */
export const STANDARD_TOPICS = ['possible', 'chosen', 'elected', 'proposed', 'lost'] as const;
export const QUESTION_TOPICS = [...STANDARD_TOPICS, 'gaps'] as const;
export type QuestionTopic = (typeof QUESTION_TOPICS)[number];

export type ByTopic<T> = Readonly<Record<(typeof STANDARD_TOPICS)[number], T> & { gaps?: T }>;

export const QUESTION_DIFFICULTIES = ['easy', 'medium', 'hard'] as const;
export type QuestionDifficulty = (typeof QUESTION_DIFFICULTIES)[number];

/** The version of the generator, which keys and links name beside the seed. Increment it if a seed gives other questions. */
export const QUESTION_EDITION = 3;

/** The upgrade step for an exam of an earlier edition. */
export const EARLIER_EDITION_ADVICE = 'Keep the PDF of that exam, or generate it again with Synod 0.5.0.';

export const MAX_QUESTION_SEED = 999_999_999;

export interface QuestionKind {
  readonly protocol: ProtocolName;
  readonly topic: QuestionTopic;
  readonly difficulty: QuestionDifficulty;
}

export interface PracticeQuestionId {
  readonly kind: QuestionKind;
  readonly seed: number;
}

/** The arguments with which a solver demonstrates a claim. */
interface QuestionEvidence {
  readonly table: LogTable;
  readonly claim: TableClaim;
}

/** One line of a worked solution. */
export interface SolutionStep {
  /** The subject of the step, such as `Slot 2` or `n3`. */
  readonly label: string;
  /** One to three words, such as `Chosen` or `Cannot win`. */
  readonly verdict: string;
  /** Whether the correct option includes the subject. */
  readonly isInAnswer: boolean;
  /** One sentence that names the nodes and ballots behind the verdict. */
  readonly reason: string;
  /** Null if no run can show the step, because it explains why something cannot happen. */
  readonly evidence: QuestionEvidence | null;
}

/** The column headings for the label, the verdict and the reason of the steps. */
export const SOLUTION_HEADINGS = ['Case', 'Verdict', 'Reason'] as const;

export interface Misconception {
  /** The misconception as a sentence that a student might say, without the final period: "The most common value wins". */
  readonly belief: string;
  /** One or two sentences that correct the belief. */
  readonly correction: string;
}

export interface QuestionOption {
  readonly text: string;
  /** One fact about the table that contradicts the option. Empty for the correct option. */
  readonly refutation: string;
  /** The misconception that leads to this option, or null if there is none. */
  readonly misconception: Misconception | null;
}

export interface ExamQuestion {
  readonly kind: QuestionKind;
  /** The mistaken belief for which the state was chosen. Empty for a custom table. */
  readonly misconception: string;
  /** Every mistaken belief of the topic that leads to a wrong answer, whether or not that answer is an option. */
  readonly exposedMisconceptions: readonly string[];
  /** The text above the table. */
  readonly setup: string;
  readonly table: LogTable;
  readonly prompt: string;
  /** The prompt for a written answer. */
  readonly openPrompt: string;
  /** A question about a custom table has only the correct option. */
  readonly options: readonly QuestionOption[];
  readonly correctIndex: number;
  /** The protocol rule that the solution applies. */
  readonly rule: string;
  readonly solution: readonly SolutionStep[];
}

const TOPIC_TITLES: Readonly<Record<ProtocolName, ByTopic<string>>> = {
  'multi-paxos': {
    possible: 'Possible states',
    chosen: 'Chosen values',
    elected: 'Elections',
    proposed: 'A new leader’s proposal',
    lost: 'Values that can be lost',
    gaps: 'Gaps and no-ops',
  },
  raft: {
    possible: 'Possible states',
    chosen: 'Committed entries',
    elected: 'Elections',
    proposed: 'A new leader’s log',
    lost: 'Entries that can be lost',
  },
};

export const correctOptionOf = ({ options, correctIndex }: ExamQuestion): QuestionOption => options[correctIndex]!;

export const describeMisconception = ({ belief, correction }: Misconception): string => `Misconception: “${belief}.” ${correction}`;

/** The feedback for a student who chose a wrong option. It leaves most of the solution for the student's next try. */
export const describeWrongOption = ({ refutation, misconception }: QuestionOption): string =>
  misconception === null ? refutation : `${refutation} ${describeMisconception(misconception)}`;

export const topicTitleOf = ({ protocol, topic }: Omit<QuestionKind, 'difficulty'>): string => TOPIC_TITLES[protocol][topic]!;

/** Formats a kind as links and the command line write it: `raft:elected:hard`. */
export const formatQuestionKind = ({ protocol, topic, difficulty }: QuestionKind): string => `${protocol}:${topic}:${difficulty}`;

export const listTopics = (protocol: ProtocolName): readonly QuestionTopic[] =>
  QUESTION_TOPICS.filter((topic) => topic in TOPIC_TITLES[protocol]);

export const listQuestionKinds = (): QuestionKind[] =>
  PROTOCOL_NAMES.flatMap((protocol) =>
    listTopics(protocol).flatMap((topic) => QUESTION_DIFFICULTIES.map((difficulty) => ({ protocol, topic, difficulty }))),
  );

export const topicAfter = (topic: QuestionTopic, topics: readonly QuestionTopic[]): QuestionTopic =>
  topics[(topics.indexOf(topic) + 1) % topics.length]!;

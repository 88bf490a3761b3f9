// The interface of the steps of a run with rule code. The first load omits their code, and `loadRuleSandbox` registers it.
import type { LoadedClaims } from '../../claims/claim.ts';
import type { Moment } from '../../history/moment.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import type { Detector } from '../detector.ts';
import type { WhyQuestion } from '../why/answer-why.ts';
import type { Findings, Inquiry } from '../why/inquiry.ts';

export interface RuleCodeSteps extends LoadedClaims {
  makeDetector(moment: Moment, journal: readonly InputJournalEntry[]): Detector;
  /** Removes from an answer to "Why?" what assumes the built-in rules, and adds what the code did. */
  reviseFindings(inquiry: Inquiry, question: WhyQuestion, findings: Findings): Findings;
}

declare module '../../../consensus/rule-sandbox.ts' {
  interface RuleCodeSupport {
    readonly steps: RuleCodeSteps;
  }
}

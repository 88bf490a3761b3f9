// Answers "Why?" in a run with rule code: the state as in any run, and the steps that led to it.
import { ONE_VALUE_SLOT } from '../../../../consensus/index.ts';
import type { Claim, ClaimKind } from '../../../../core/claims/claim.ts';
import { commandsOf, isSameCommand } from '../../../../core/steps/step-context.ts';
import type { WhyQuestion } from '../../../../core/steps/why/answer-why.ts';
import { lastCauseIn, recentSteps, type Findings, type Inquiry } from '../../../../core/steps/why/inquiry.ts';
import { isNeutral } from './neutral-claims.ts';

const CAUSE_KINDS: Readonly<Record<WhyQuestion['kind'], readonly ClaimKind[]>> = {
  node: ['ballot-started', 'phase-1-ended', 'ballot-abandoned', 'request-answered', 'rule-broken', 'rule-broken-again'],
  slot: ['entries-proposed', 'request-answered', 'entry-chosen', 'treated-as-chosen', 'rule-broken', 'rule-broken-again'],
  client: ['entries-proposed', 'request-answered', 'entries-applied'],
};

function isByNode(claim: Claim, node: number): boolean {
  if (claim.kind === 'request-answered') return claim.answers.some(({ message }) => message.to === node);
  return claim.kind === 'treated-as-chosen' ? claim.nodes.includes(node) : 'node' in claim && claim.node === node;
}

function isAbout(claim: Claim, question: WhyQuestion, { commands = [] }: Findings): boolean {
  if (question.kind === 'node') return isByNode(claim, question.node);
  if ('call' in claim) return question.kind === 'slot' && claim.slot === question.slot;
  const entries =
    claim.kind === 'request-answered'
      ? [claim.proposal ?? []].flat()
      : claim.kind === 'entry-chosen'
        ? [claim]
        : 'entries' in claim
          ? claim.entries
          : [];
  if (question.kind === 'client') return commandsOf(entries).some((a) => commands.some((b) => b.isAsked && isSameCommand(a, b)));
  const concernsAllNodes = claim.kind === 'entries-proposed' || claim.kind === 'entry-chosen';
  return (
    entries.some(({ slot }) => slot === question.slot) && (concernsAllNodes || question.node === null || isByNode(claim, question.node))
  );
}

export function reviseFindings(inquiry: Inquiry, asked: WhyQuestion, findings: Findings): Findings {
  const { world, event } = inquiry.moment;
  const question = asked.kind === 'slot' && world.config.oneValue ? { ...asked, slot: ONE_VALUE_SLOT } : asked;
  const steps = recentSteps(inquiry, 'all');
  const claims = findings.claims.flatMap((claim): Claim | [] => {
    if (claim.kind === 'vote-count') return { kind: 'value-outcome', chosen: null, events: [event - 1] };
    return isNeutral(claim) || (claim.kind === 'waiting' && (claim.wait.reason === 'rule-code' || world.node(claim.node).status !== 'up'))
      ? claim
      : [];
  });
  const causes = CAUSE_KINDS[question.kind].map((kind) =>
    lastCauseIn(steps, (claim) => claim.kind === kind && isAbout(claim, question, findings)),
  );
  return { ...findings, claims, causes: [...findings.causes.filter((cause) => cause?.claims.every(isNeutral)), ...causes] };
}

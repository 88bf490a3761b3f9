// Turns a step's claims into its text and highlights. It sees only the claims and the protocol's vocabulary.
import { currentNotation, withNotation, type NodeId } from '../../../base/index.ts';
import { compareBallots, NO_BALLOT, sameEntry } from '../../../consensus/index.ts';
import { rowOf, wordClaim, type Claim, type LoadedClaims, type RunVocabulary } from '../../claims/claim.ts';
import type { DrawnMessage, Phase1, SlotEntry, SlotVote, Wording } from '../../claims/parts.ts';
import type { StepContent, StepMessage, Takeover } from '../../view/board/step.ts';
import { makeLogCell, toBallotViewModel } from '../../view/labels.ts';
import type { WorldConfig } from '../../sim/config/config.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { ONE_VALUE_STEPS } from '../consensus/one-value-steps.ts';
import { findRemovedLine } from '../../rules/rule.ts';
import { protocolStepsOf } from '../step-context.ts';
import { ruleCodeSupport } from '../../../consensus/rule-sandbox.ts';
import { MAX_SUBSTEPS } from '../../history/step-position.ts';

export function loadedClaimsOf(config: WorldConfig): LoadedClaims {
  const oneValue: LoadedClaims = config.oneValue ? ONE_VALUE_STEPS.get() : {};
  const ruleCode: LoadedClaims = config.rules ? ruleCodeSupport().steps : {};
  return { rows: { ...oneValue.rows, ...ruleCode.rows }, wordings: { ...oneValue.wordings, ...ruleCode.wordings } };
}

export const vocabularyOf = (config: WorldConfig): RunVocabulary => ({
  ...termsOf(config),
  ...(config.oneValue && { oneValue: true }),
  findRemovedLine: (name) => findRemovedLine((config.oneValue ? ONE_VALUE_STEPS.get() : protocolStepsOf(config)).rules(), name),
  ...loadedClaimsOf(config),
});

export function renderStep(claims: readonly Claim[], t: RunVocabulary): StepContent {
  const divisions = claims.flatMap((claim) => claim.substeps ?? []);
  if (divisions.length === 0) return renderClaims(claims, t);
  const ownClaims = claims.map(({ substeps: _substeps, ...claim }) => claim as Claim);
  return {
    ...renderClaims(ownClaims, t),
    substeps: divisions
      .flatMap(({ parts }) => parts)
      .slice(0, MAX_SUBSTEPS)
      .map((part) => renderClaims(part, t)),
    ...(divisions.some(({ isPlayed }) => isPlayed) && { playsSubsteps: true }),
  };
}

function renderClaims(claims: readonly Claim[], t: RunVocabulary): StepContent {
  const wordings = claims.map((claim) => wordClaim(claim, t));
  const [headline, ...sentences] = wordings.flatMap((w, i) => (claims[i]!.isImplied === true ? [] : w.text));
  const takeover = wordings.find((w) => w.takeover !== undefined)?.takeover;
  const replay = wordings.flatMap((w) => w.replay ?? []);
  // If two claims draw one message, the later one decides its fate.
  const messages = new Map(wordings.flatMap((w) => w.messages ?? []).map((m) => [m.message.id, m]));
  return {
    claims,
    kind: claims[0]!.kind,
    role: rowOf(claims[0]!, t).role,
    label: wordings.find((_, i) => claims[i]!.isImplied !== true)?.label ?? '',
    headline: headline!,
    headlineWithoutBallots: wordHeadline(claims, { ...t, hidesBallots: true }),
    sentences,
    nodes: [...new Set(wordings.flatMap((w) => w.nodes ?? []))],
    slots: [...new Set(wordings.flatMap((w) => w.slots ?? []))],
    messages: [...messages.values()].map(toStepMessage),
    captions: Object.fromEntries(wordings.flatMap((w) => Object.entries(w.captions ?? {}))),
    ...(takeover !== undefined && { takeover: toTakeover(takeover) }),
    ...(replay.length > 0 && { replay }),
  };
}

export function wordHeadlineInOtherVocabulary(claims: readonly Claim[], config: WorldConfig): string {
  const { words, ...notation } = currentNotation();
  return withNotation(words === 'proposal' ? notation : { ...notation, words: 'proposal' }, () =>
    wordHeadline(claims, vocabularyOf(config)),
  );
}

function wordHeadline(claims: readonly Claim[], t: RunVocabulary): string {
  for (const claim of claims) {
    const [sentence] = claim.isImplied === true ? [] : [wordClaim(claim, t).text].flat();
    if (sentence !== undefined) return sentence;
  }
  return '';
}

function toStepMessage({ message: { type: _type, slot: _slot, ballot, content, ...route }, fate }: DrawnMessage): StepMessage {
  return { ...route, ...content, ballot: toBallotViewModel(ballot ?? NO_BALLOT), fate };
}

function listSources(promises: Phase1['promises'], { slot, entry }: SlotEntry): NodeId[] {
  const reports = promises.flatMap(({ message, votes }) =>
    votes.flatMap((vote) => (vote.slot === slot && sameEntry(vote.entry, entry) ? [{ node: message.from, ballot: vote.ballot }] : [])),
  );
  return reports.filter(({ ballot }) => reports.every((other) => compareBallots(other.ballot, ballot) <= 0)).map(({ node }) => node);
}

function toTakeover({ leader, ballot, firstSlot, promises, proposals }: NonNullable<Wording['takeover']>): Takeover {
  const toCell = (vote: SlotVote) => ({ slot: vote.slot, cell: makeLogCell('voted', vote.entry, toBallotViewModel(vote.ballot)) });
  return {
    leader,
    firstSlot,
    reports: promises.map(({ message, votes }) => ({ node: message.from, votes: votes.map(toCell) })),
    proposals: proposals.map((p) => ({ ...toCell({ ...p, ballot }), reason: p.reason, sources: listSources(promises, p) })),
  };
}

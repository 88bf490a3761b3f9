// Turns drafts into steps: merges those of one group, folds what a later step covers, and names the episodes.
import { nodeName, type NodeId } from '../../../../base/index.ts';
import { sameBallot } from '../../../../consensus/index.ts';
import type { Vocabulary } from '../../../../core/claims/parts.ts';
import { episodeOf } from '../../../../core/steps/display/episodes.ts';
import { renderStep, vocabularyOf } from '../../../../core/steps/display/render-step.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { actionsOf, isAnswer } from './action.ts';
import { listClaims, mergeDrafts, type Draft, type ModeClaims } from './draft.ts';
import type { EventContext } from './event-context.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import { ELECTION_EPISODE, NORMAL_OPERATION_EPISODE } from '../../../../core/claims/episodes.ts';

/** An idea waits for a later step if this one already has an idea, or would have more sentences than this after its headline. */
const MAX_SENTENCES_WITH_IDEA = 3;

export type Position = Pick<Step, 'event' | 'at'>;

interface AddedStep {
  readonly draft: Draft;
  readonly step: Step;
  /** Whether an input has caused the event. The step then remains as its caption when a later step covers it. */
  readonly isManual: boolean;
}

export class StepList {
  readonly steps: Step[] = [];
  readonly vocabulary: Vocabulary;
  /** The last event that has been executed completely. New steps belong to it. */
  position: Position;
  private readonly run: Pick<EventContext, 'world' | 'memory' | 'hasCode'>;
  /** For each proposer, the steps that its next Prepare covers: the start of the attempt, and the end of one that it retries at once. */
  private readonly beforePrepare = new Map<NodeId, readonly AddedStep[]>();
  private lastMain: AddedStep | null = null;
  /** The last step, if it is a detail. */
  private lastDetail: AddedStep | null = null;
  private episode: string;
  /** The episode of the latest attempt, which resumes after that of a fault. */
  private attemptEpisode = 'Attempts';

  constructor(run: Pick<EventContext, 'world' | 'memory' | 'hasCode'>, position: Position) {
    this.run = run;
    this.position = position;
    this.vocabulary = vocabularyOf(run.world.config);
    this.episode = run.world.config.oneValue ? this.attemptEpisode : NORMAL_OPERATION_EPISODE;
  }

  add(next: Draft, isManual: boolean): void {
    const { lastMain, position } = this;
    if (next.continuesAttempt === true) return this.addPrepare(next);
    if (next.group === undefined || next.group !== lastMain?.draft.group) return this.push(next, isManual);
    // A directive such as `drop all` is several inputs at one instant, which need only one caption. With rule code, each has a step that a
    // stored lecture can name.
    const isSameAction = isManual && !this.run.hasCode && lastMain.step.event === position.event - 1 && lastMain.step.at === position.at;
    this.supersede(isSameAction ? { ...lastMain, isManual: false } : lastMain);
    this.push(mergeDrafts(lastMain.draft, next, isManual), isManual);
  }

  /** Returns a last step without adding it, because a later event can withdraw it. */
  makeSummary(claims: ModeClaims): Step {
    this.foldLastDetail();
    return this.makeStep(claims);
  }

  private addPrepare({ claims, remarks = [] }: Draft): void {
    const { ballot } = claims.find((x) => x.kind === 'broadcast')!;
    const earlier = this.beforePrepare.get(ballot.node) ?? [];
    const attempt = earlier.at(-1)?.draft.claims[0];
    if (attempt?.kind !== 'attempt' || !sameBallot(attempt.ballot, ballot)) return this.push({ claims, remarks, isDetail: true }, true);
    for (const added of earlier) this.supersede(added);
    const drafts = [...earlier.map(({ draft }) => draft), { claims, remarks }];
    this.push({ claims: drafts.flatMap((draft) => draft.claims), remarks: drafts.flatMap((draft) => draft.remarks ?? []) }, false);
    this.beforePrepare.delete(ballot.node);
  }

  private push(whole: Draft, isManual: boolean): void {
    this.foldLastDetail();
    const draft = this.deferIdeas(whole);
    const added = { draft, isManual, step: this.makeStep(listClaims(draft).map((x) => this.markReleased(x))) };
    this.steps.push(added.step);
    this.episode = added.step.episode;
    if (draft.claims.flatMap(actionsOf).some(({ type }) => type === 'start' || type === 'propose')) this.attemptEpisode = this.episode;
    if (draft.isDetail === true) this.lastDetail = added;
    else this.lastMain = added;
    this.recordAttempt(added);
  }

  /** A merged step can end after the fsync of its first writers. */
  private markReleased(stated: ModeClaim): ModeClaim {
    if (stated.kind !== 'reply-sync' || !stated.waits) return stated;
    const holdsReply = (node: NodeId): boolean =>
      this.run.world.node(node).disk.held.some(({ sends }) => sends.some(({ message }) => message.type === stated.reply));
    const released = [...new Set(stated.writers.map(({ node }) => node))].filter((node) => !holdsReply(node));
    return released.length === 0 ? stated : { ...stated, released };
  }

  private deferIdeas(draft: Draft): Draft {
    const { remarks = [], isDetail = false } = draft;
    const ideas = remarks.filter((x) => x.kind === 'idea');
    const last = ideas.at(-1);
    if (last === undefined) return draft;
    if (ideas.length === 1 && !isDetail && renderStep(listClaims(draft), this.vocabulary).sentences.length <= MAX_SENTENCES_WITH_IDEA)
      return draft;
    this.run.memory.returnIdea(last.name === 'ballot-parts' ? 'ballot' : last.name);
    return this.deferIdeas({ ...draft, remarks: remarks.filter((x) => x !== last) });
  }

  private recordAttempt(added: AddedStep): void {
    const headline = added.draft.claims[0]!;
    if (headline.kind === 'attempt-ended') {
      const isRetriedAtOnce = headline.preemption !== null && headline.retry?.isBackoff === false;
      this.beforePrepare.set(headline.node, isRetriedAtOnce ? [added] : []);
    } else if (headline.kind === 'attempt') {
      const last = this.beforePrepare.get(headline.node)?.at(-1);
      this.beforePrepare.set(headline.node, headline.isRetry && last?.step.kind === 'attempt-ended' ? [last, added] : [added]);
    }
  }

  private foldLastDetail(): void {
    if (this.lastDetail !== null) this.fold(this.lastDetail.step);
    this.lastDetail = null;
  }

  /** Removes or folds a step whose claims the current event's step repeats. Every event with steps keeps one at index 0. */
  private supersede({ step, isManual }: AddedStep): void {
    const i = this.steps.lastIndexOf(step);
    if ((isManual && step.event < this.position.event) || this.steps[i + 1]?.event === step.event) this.fold(step);
    else this.steps.splice(i, 1);
  }

  private fold(step: Step): void {
    this.steps[this.steps.lastIndexOf(step)] = { ...step, foldedInto: this.position.event };
  }

  private makeStep(claims: ModeClaims): Step {
    const { event, at } = this.position;
    const previous = this.steps.at(-1);
    const index = previous?.event === event ? previous.index + 1 : 0;
    const calls = claims.filter((x) => x.kind === 'rule-call').sort((a, b) => Number(b.isWrong) - Number(a.isWrong));
    return {
      ...renderStep(claims, this.vocabulary),
      episode: this.nameEpisode(claims),
      event,
      at,
      index,
      ...(this.run.hasCode && { calls }),
    };
  }

  private nameEpisode(claims: ModeClaims): string {
    const headline = claims[0]!;
    const { oneValue } = this.run.world.config;
    const action = claims.flatMap(actionsOf).find(({ type }) => type === 'start') ?? actionsOf(headline)[0];
    if (action === undefined) return episodeOf(headline, this.episode, this.vocabulary);
    if (!oneValue) return action.type === 'start' ? ELECTION_EPISODE : this.episode;
    if (action.type === 'start') return `${nodeName(action.node!)} prepares`;
    if (action.type === 'propose') return `${nodeName(action.node!)} proposes`;
    return action.type === 'learn' ? 'Decision' : isAnswer(action) ? this.attemptEpisode : this.episode;
  }
}

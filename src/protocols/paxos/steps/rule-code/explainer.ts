// What rule code adds to the steps of `ActionDetector`: its calls, the clients of a log, and the verdict at the end of the run.
import { RULE_FUNCTION_NAMES, type RuleCode, type RuleProgram } from '../../../../consensus/rule-code.ts';
import { compileRules } from '../../../../consensus/rule-sandbox.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import type { MissedWrite } from '../../../../core/claims/rule-code-claims.ts';
import type { Harm } from '../../../../core/harm/harm.ts';
import { explainHarms } from '../../../../core/steps/faults/harm-steps.ts';
import { findClientSteps, findPendingCommand } from '../../../../core/steps/consensus/client-steps.ts';
import { summarizeRun } from '../../../../core/steps/run-steps.ts';
import { claim } from '../../../../core/steps/step-context.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { highestChosenSlot } from '../../algorithm/log.ts';
import type { CodeExplainer } from '../actions/detector.ts';
import type { Draft, ModeClaims } from '../actions/draft.ts';
import { isDiskFull, notesOf, type EventContext } from '../actions/event-context.ts';
import { draftNeutral, isNeutral } from '../actions/neutral-claims.ts';
import { claimDecisions, claimFinalOutcome, claimHeldMessages } from '../actions/state-claims.ts';
import { CallExplainer } from './call-drafts.ts';
import { addClientHarm } from './client-harm.ts';

/** After the last input, this many ballots in a row may achieve nothing. Further ones get no steps, so that a livelock ends as a stall. */
const MAX_FRUITLESS_BALLOTS = 2;

export class RuleCodeExplainer implements CodeExplainer {
  private readonly program: RuleProgram;
  private readonly calls: CallExplainer;
  private fruitlessBallots = 0;
  /** Set if the run's last reply has missed an acknowledged write. Only the summary follows that step. */
  private missedWrite: MissedWrite | null = null;

  constructor(code: RuleCode) {
    this.program = compileRules(code.source);
    this.calls = new CallExplainer(this.program, code);
  }

  claimCode(): ModeClaim {
    return { kind: 'uses-code', functions: RULE_FUNCTION_NAMES.filter((name) => name in this.program.functions), events: [] };
  }

  trackProgress(c: EventContext): boolean {
    const { notes, worldNotes } = c.record;
    const hasProgress =
      !isAfterLastInput(c) ||
      worldNotes.some(({ kind }) => kind === 'answered') ||
      notes.some(({ kind }) => kind === 'chosen' || kind === 'apply' || (kind === 'lead' && claimUnfinished(c).length === 0));
    this.fruitlessBallots = (hasProgress ? 0 : this.fruitlessBallots) + notesOf(c, 'candidate').length;
    return hasProgress;
  }

  reviseDrafts(c: EventContext, actions: readonly Draft[], harm: Draft): Draft[] {
    if (!isAfterLastInput(c)) this.missedWrite = null;
    if (this.missedWrite !== null) return [];
    // The decisions of a node whose write fails do not take effect.
    const withCalls = isDiskFull(c) ? actions : this.calls.addCalls(c, actions);
    const all = [...withCalls, ...findClientSteps(c, c).map((claims) => addClientHarm(c, draftNeutral(c, claims)))];
    const shown = this.fruitlessBallots > MAX_FRUITLESS_BALLOTS ? all.filter(({ claims }) => claims[0]?.kind === 'rule-broken') : all;
    const drafts = [...shown, harm, ...draftUntoldHarms(c, all)];
    if (c.violation !== null && !hasPendingCommand(c)) this.missedWrite = findMissedWrite(drafts);
    return drafts;
  }

  claimEnd(c: EventContext, steps: readonly Step[]): ModeClaims {
    const { violation } = c;
    const { missedWrite } = this;
    const { oneValue } = c.world.config;
    const unfinished = violation === null ? claimUnfinished(c) : [];
    const outcome = oneValue ? [claimFinalOutcome(c), ...claimDecisions(c)] : [];
    if (unfinished.length > 0) return [claim(c, 'stalled', {}), ...unfinished, ...outcome.slice(0, 1), ...claimHeldMessages(c)];
    const summary = claim(c, 'summary', { leader: null });
    const repeated = steps.flatMap(({ claims }) => claims).find((x) => x.kind === 'violation')?.repeated;
    const ended = claim(c, 'run-ended', { violation, ...(repeated && { repeated }) });
    if (violation === null) return [summary, ended, ...(oneValue ? outcome : summarizeRun(c, null).filter(isNeutral))];
    const conflicts = outcome.filter((x) => x.kind === 'conflicting-choice' || (x.kind === 'decisions-known' && x.decisions.length > 1));
    return [summary, ...(missedWrite === null ? conflicts.slice(-1) : [claim(c, 'write-was-missed', missedWrite)]), ended];
  }
}

const isAfterLastInput = ({ record, journal }: EventContext): boolean => record.number > (journal.at(-1)?.event ?? -1);

const hasPendingCommand = ({ world }: EventContext): boolean =>
  world.config.clients > 0 || world.sessions.some(({ operation }) => operation !== null);

/** The steps of rule code have their own claims for a read that misses an acknowledged write. */
function draftUntoldHarms(c: EventContext, drafts: readonly Draft[]): Draft[] {
  const isUntold = ({ kind }: Harm): boolean => kind !== 'missed-write' || findMissedWrite(drafts) === null;
  return explainHarms(c).flatMap((claims) => (claims.some((x) => x.kind === 'harm' && isUntold(x.harm)) ? { claims } : []));
}

function findMissedWrite(drafts: readonly Draft[]): MissedWrite | null {
  const found = drafts.flatMap(({ claims }) => claims).find((x) => x.kind === 'missed-write' || x.kind === 'stale-read');
  return found === undefined ? null : { command: found.kind === 'stale-read' ? found.read : found.command, write: found.write };
}

/** Says what the run has begun and not completed. */
function claimUnfinished(c: EventContext): ModeClaims {
  const { world } = c;
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ node }) => node);
  if (world.config.oneValue) {
    const nodes = running.flatMap(({ id, oneValue }) => (oneValue!.wanted !== null && oneValue!.decision === null ? id : []));
    const isDecided = running.some(({ oneValue }) => oneValue!.decision !== null);
    return nodes.length === 0 || isDecided ? [] : [claim(c, 'undecided', { nodes })];
  }
  const commands = world.sessions.flatMap((s) => findPendingCommand(world, { ...s, session: s.id }) ?? []);
  const behind = running.find((node) => highestChosenSlot(node) > node.appliedIndex);
  const lacksLeader =
    world.config.election !== 'basic' && world.config.election !== 'lazy' && running.every(({ role }) => role !== 'leader');
  return [
    ...(commands.length === 0 ? [] : [claim(c, 'pending', { commands })]),
    ...(behind === undefined ? [] : [claim(c, 'unapplied', { node: behind.id, slot: highestChosenSlot(behind) })]),
    ...(lacksLeader ? [claim(c, 'leaderless', {})] : []),
  ];
}

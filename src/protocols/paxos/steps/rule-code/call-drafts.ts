// Adds the calls of rule code to the drafts of an event. The first call that violates a property gets a step of its own.
import type { RuleCode, RuleProgram } from '../../../../consensus/rule-code.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import type { NodeCall } from '../../../../core/claims/rule-code-claims.ts';
import { isWorthShowing, judgeCall } from '../../../../core/rule-code/judge-call.ts';
import type { RulePropertyId } from '../../../../core/rule-code/properties.ts';
import { claim, deliveredMessages } from '../../../../core/steps/step-context.ts';
import type { Draft } from '../actions/draft.ts';
import type { EventContext } from '../actions/event-context.ts';

/** A restart makes one call for each record, of which a step keeps only a few. */
const MAX_CALLS_PER_DRAFT = 4;

interface JudgedCall {
  readonly nodeCall: NodeCall;
  /** The index of its note. */
  readonly position: number;
  /** The violated properties that are in the run's focus. */
  readonly violated: readonly RulePropertyId[];
  /** Those that a step may mention. */
  readonly explained: readonly RulePropertyId[];
  /** The first of them that no earlier call has violated. */
  readonly newlyViolated: RulePropertyId | undefined;
}

export class CallExplainer {
  private readonly program: RuleProgram;
  private readonly code: RuleCode;
  private readonly violatedSoFar = new Set<RulePropertyId>();

  constructor(program: RuleProgram, code: RuleCode) {
    this.program = program;
    this.code = code;
  }

  /** Call once for each event, in order. */
  addCalls(c: EventContext, drafts: readonly Draft[]): Draft[] {
    const calls = this.judgeCalls(c);
    const result = drafts.map((draft) => this.attachCalls(c, draft, calls));
    for (const judged of calls) {
      if (judged.newlyViolated === undefined) continue;
      const arrival = deliveredMessages(c).map((message) => claim(c, 'message-received', { message }));
      const broken = claim(c, 'rule-broken', {
        ...judged.nodeCall,
        property: judged.newlyViolated,
        ...(this.code.isExercise && { omitsRule: true }),
      });
      const claims = [broken, ...[this.claimCall(c, judged), ...arrival].map(imply)];
      const effect = result.findIndex(({ note }) => note !== undefined && c.record.notes.indexOf(note) > judged.position);
      result.splice(effect < 0 ? result.length : effect, 0, { claims });
    }
    return result;
  }

  private judgeCalls({ record, world }: EventContext): JudgedCall[] {
    return record.notes.flatMap((note, position) => {
      if (note.kind !== 'rule-call') return [];
      const { call, entries, slot = null } = note;
      const node = record.noteActors?.[position] ?? record.actor;
      const violated = judgeCall(call, this.program).filter((id) => this.code.focus?.includes(id) ?? true);
      const explained = violated.filter((id) => isWorthShowing(id, call, node, world.config.nodes));
      const newlyViolated = explained.find((id) => !this.violatedSoFar.has(id));
      for (const id of explained) this.violatedSoFar.add(id);
      return {
        nodeCall: { node, slot, call, entriesByValue: entries },
        position,
        violated,
        explained,
        newlyViolated,
      };
    });
  }

  private attachCalls(c: EventContext, draft: Draft, all: readonly JudgedCall[]): Draft {
    const calls = all
      .filter(({ nodeCall }) => draft.functions?.includes(nodeCall.call.name))
      .sort((a, b) => b.violated.length - a.violated.length)
      .slice(0, MAX_CALLS_PER_DRAFT);
    const [headline, ...rest] = draft.claims;
    if (headline === undefined || calls.length === 0) return draft;
    const hasOwnStep = calls.some(({ newlyViolated }) => newlyViolated !== undefined);
    // The step of the wrong call already says how the node handles the message.
    if (hasOwnStep && (headline.kind === 'request-answered' || headline.kind === 'message-received')) return { ...draft, claims: [] };
    const quoted = calls.find(({ nodeCall }) => nodeCall.call.name === draft.quotedFunction);
    const claims = calls.map((judged) =>
      judged === quoted && judged.newlyViolated === undefined ? this.claimCall(c, judged) : imply(this.claimCall(c, judged)),
    );
    const [property] = hasOwnStep ? [] : calls[0]!.explained;
    return {
      ...draft,
      claims: [headline, ...claims, ...rest, ...(property ? [claim(c, 'rule-broken-again', { ...calls[0]!.nodeCall, property })] : [])],
    };
  }

  private claimCall(c: EventContext, { nodeCall, violated }: JudgedCall): ModeClaim {
    const { firstLine, lastLine } = this.program.functions[nodeCall.call.name]!;
    return claim(c, 'rule-call', { ...nodeCall, isWrong: violated.length > 0, firstLine, lastLine });
  }
}

const imply = (stated: ModeClaim): ModeClaim => ({ ...stated, isImplied: true });

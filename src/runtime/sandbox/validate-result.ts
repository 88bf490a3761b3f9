// Turns what rule code did into a typed result. Every ballot, value and reported slot must come from the call's arguments.
import {
  CODE_NOOP,
  RuleCodeError,
  type CodeAcceptor,
  type CodeBallot,
  type CodeSlotVote,
  type CodeValue,
  type CodeVote,
  type RuleFunctionName,
  type RuleInput,
  type RuleResults,
} from '../../consensus/rule-code.ts';
import type { RuleDeclaration } from './declarations.ts';
import type { RawCompletion, RawReply } from './harness.ts';

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'an array';
  if (isObject(value)) return typeof value.$description === 'string' ? value.$description.slice(0, 40) : 'an object';
  return typeof value === 'string' ? JSON.stringify(value.slice(0, 40)) : String(value);
}

/** The values of the named fields, at any depth. */
function collectFields(data: unknown, names: readonly string[]): unknown[] {
  if (!isObject(data)) return [];
  return Object.entries(data).flatMap(([key, value]) => (names.includes(key) ? [value] : collectFields(value, names)));
}

export const validateResult = (input: RuleInput, raw: RawCompletion, declaration: RuleDeclaration): RuleResults[RuleFunctionName] =>
  new ResultValidator(input, raw, declaration).validate();

class ResultValidator {
  private readonly input: RuleInput;
  private readonly raw: RawCompletion;
  private readonly declaration: RuleDeclaration;
  /** The ballots and values in the arguments, collected on first use. */
  private ballots: ReadonlySet<unknown> | undefined;
  private values: ReadonlySet<unknown> | undefined;

  constructor(input: RuleInput, raw: RawCompletion, declaration: RuleDeclaration) {
    this.input = input;
    this.raw = raw;
    this.declaration = declaration;
  }

  validate(): RuleResults[RuleFunctionName] {
    const { input } = this;
    const { returned, replies } = this.raw;
    if (input.name === 'onPrepare') return this.readPrepareAnswer(input.args[0].votes);
    if (input.name === 'onAccept') return { ...this.readReply('accepted'), ...this.readAcceptor() };
    if (replies[0]) this.fail(`${input.name} cannot call ${replies[0].kind}(). Only onPrepare and onAccept send replies.`, replies[0].line);
    if (input.name === 'restore') return this.readAcceptor();
    if (input.name === 'valueToPropose') {
      if (returned === input.args[1]) return input.args[1];
      return this.isKnownValue(returned) ? returned : this.failReturn('the value field of a vote, the wanted value or NOOP');
    }
    if (input.name === 'applyThrough') {
      return typeof returned === 'number' && Number.isSafeInteger(returned) && returned >= 0 ? returned : this.failReturn('a slot number');
    }
    return typeof returned === 'boolean' ? returned : this.failReturn('true or false');
  }

  private readPrepareAnswer(votes: readonly CodeSlotVote[]): RuleResults['onPrepare'] {
    const answer = this.readReply('promise');
    const promised = this.readPromised('votes');
    const toText = (list: readonly unknown[]): string => String(list.map((vote) => JSON.stringify(vote)).sort());
    const { node, replies, assignmentLines } = this.raw;
    if (!Array.isArray(node.votes) || toText(node.votes) !== toText(votes)) {
      this.fail('onPrepare cannot change node.votes. Pass the votes to report to promise().', assignmentLines.votes);
    }
    return { ...answer, promised, reported: replies[0]?.kind === 'promise' ? this.readReport(replies[0], votes) : [] };
  }

  private readReport({ votes, line }: RawReply, stored: readonly CodeSlotVote[]): CodeSlotVote[] {
    if (!Array.isArray(votes)) this.fail(`promise() needs an array of the votes to report, but received ${describeValue(votes)}.`, line);
    const unreported = new Set(stored.map((vote) => vote.slot));
    const reported = votes.map((vote: unknown) => {
      const fields = this.readVote(vote, 'a reported vote', line);
      const slot = isObject(vote) ? vote.slot : undefined;
      if (typeof slot !== 'number' || !unreported.delete(slot)) {
        this.fail(`The slot of a reported vote is ${describeValue(slot)}. Report only slots of node.votes, each at most once.`, line);
      }
      return { slot, ...fields };
    });
    return reported.sort((a, b) => a.slot - b.slot);
  }

  private readReply<Kind extends RawReply['kind']>(kind: Kind): { reply: Kind | 'reject' | null; waitsForSync: boolean } {
    const { name } = this.input;
    const [first, second] = this.raw.replies;
    if (!first) return { reply: null, waitsForSync: false };
    if (first.kind !== kind && first.kind !== 'reject')
      this.fail(`${name} replies with ${kind}() or reject(), not ${first.kind}().`, first.line);
    if (second) {
      const message = `${name} replied twice: ${first.kind}() in line ${first.line}, and then ${second.kind}(). Use return to stop after a reply.`;
      this.fail(message, second.line);
    }
    return { reply: first.kind === 'reject' ? 'reject' : kind, waitsForSync: first.waitsForSync };
  }

  private readAcceptor(): CodeAcceptor {
    const { node, assignmentLines } = this.raw;
    const promised = this.readPromised('vote');
    return { promised, vote: node.vote === null ? null : this.readVote(node.vote, 'node.vote', assignmentLines.vote) };
  }

  private readPromised(otherField: 'vote' | 'votes'): CodeBallot {
    const { node, assignmentLines } = this.raw;
    const unknown = Object.keys(node).find((key) => key !== 'promised' && key !== otherField);
    if (unknown !== undefined) {
      const message = `node has no field “${unknown.slice(0, 40)}”. In ${this.input.name}, it has promised and ${otherField}.`;
      this.fail(message, Object.hasOwn(assignmentLines, unknown) ? assignmentLines[unknown] : undefined);
    }
    return node.promised === 0 ? 0 : this.readBallot(node.promised, 'node.promised', assignmentLines.promised);
  }

  private readVote(vote: unknown, subject: string, line: number | undefined): CodeVote {
    if (!isObject(vote) || Array.isArray(vote) || '$description' in vote) {
      this.fail(`A vote is an object with a ballot and a value, but ${subject} is ${describeValue(vote)}.`, line);
    }
    const ballot = this.readBallot(vote.ballot, `The ballot of ${subject}`, line);
    if (!this.isKnownValue(vote.value)) {
      this.fail(
        `The field “value” of ${subject} is ${describeValue(vote.value)}. It must be a value that ${this.input.name} received.`,
        line,
      );
    }
    return { ballot, value: vote.value };
  }

  private readBallot(ballot: unknown, subject: string, line: number | undefined): CodeBallot {
    this.ballots ??= new Set(collectFields(this.input.args, ['ballot', 'promised']));
    if (typeof ballot === 'number' && ballot > 0 && this.ballots.has(ballot)) return ballot;
    const found = ballot === 0 ? '0, which means no ballot' : describeValue(ballot);
    return this.fail(`${subject} is ${found}. It must be a ballot that ${this.input.name} received.`, line);
  }

  private isKnownValue(value: unknown): value is CodeValue {
    this.values ??= new Set([CODE_NOOP, ...collectFields(this.input.args, ['value'])]);
    return this.values.has(value);
  }

  private failReturn(expected: string): never {
    const line = this.declaration.returnLines.findLast((candidate) => this.raw.lines.includes(candidate));
    return this.fail(`${this.input.name} must return ${expected}, but returned ${describeValue(this.raw.returned)}.`, line);
  }

  private fail(message: string, line = this.declaration.firstLine): never {
    throw new RuleCodeError({ kind: 'invalid-result', message, line, input: this.input });
  }
}

// Translates ballots and entries for one call of rule code, and reports the call.
import type { Slot } from '../../../../base/index.ts';
import { NOOP, sameEntry, type Ballot, type Entry, type Vote } from '../../../../consensus/index.ts';
import {
  CODE_NOOP,
  type CodeBallot,
  type CodeValue,
  type CodeVote,
  type RuleArguments,
  type RuleCall,
  type RuleFunctionName,
  type RuleProgram,
  type RuleResults,
} from '../../../../consensus/rule-code.ts';
import type { PaxosNodeEffect } from '../effects.ts';

export const toCodeBallot = ({ round, node }: Ballot): CodeBallot => round * 100 + node;

export const fromCodeBallot = (ballot: CodeBallot): Ballot => ({ round: Math.floor(ballot / 100), node: ballot % 100 });

/** Entries are named in the order of their appearance, so that calls about different entries share the sandbox's cached results. */
export class CodeCall {
  private readonly program: RuleProgram;
  private readonly entries: Record<CodeValue, Entry> = { [CODE_NOOP]: NOOP };
  /** The names so far, grouped by the entry's first command, so that naming a long log takes linear time. */
  private readonly names = new Map<string, CodeValue[]>();
  private nameCount = 0;

  constructor(program: RuleProgram) {
    this.program = program;
  }

  nameEntry(entry: Entry): CodeValue {
    if (entry.type === 'noop') return CODE_NOOP;
    const key = entry.type === 'commands' ? `${entry.commands[0]!.session}#${entry.commands[0]!.sequence}` : '';
    const similar = this.names.get(key) ?? [];
    const known = similar.find((name) => sameEntry(this.entries[name]!, entry));
    if (known !== undefined) return known;
    const name = `v${++this.nameCount}`;
    this.names.set(key, [...similar, name]);
    this.entries[name] = entry;
    return name;
  }

  encodeVote({ ballot, entry }: Vote): CodeVote {
    return { ballot: toCodeBallot(ballot), value: this.nameEntry(entry) };
  }

  run<Name extends RuleFunctionName>(name: Name, args: RuleArguments[Name], out: PaxosNodeEffect[], slot?: Slot): RuleResults[Name] {
    const call = this.program.call(name, args);
    out.push({ kind: 'rule-call', call: call as RuleCall, entries: this.entries, ...(slot !== undefined && { slot }) });
    return call.result;
  }

  /** The sandbox has verified that each value of a result occurs in the arguments. */
  entryOf(value: CodeValue): Entry {
    return this.entries[value]!;
  }

  decodeVote({ ballot, value }: CodeVote): Vote {
    return { ballot: fromCodeBallot(ballot), entry: this.entryOf(value) };
  }
}

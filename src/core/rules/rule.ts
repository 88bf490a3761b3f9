// A rule is one handler of a protocol as pseudocode. All protocols use the same names for their rules and lines, so that one table
// (`rule-of-step.ts`) can map claims to the lines that they establish.
import type { AnyRuleSwitch } from '../sim/protocol/protocol-registry.ts';

/** Pseudocode, indented by leading spaces. A line that safety depends on also names the rule switch that removes it. */
type LineDefinition = string | readonly [code: string, ruleSwitch: AnyRuleSwitch];

export interface Rule {
  /** IDs of the rules in the protocol's specification. */
  readonly codes: readonly string[];
  readonly heading: string;
  readonly lines: Readonly<Record<string, LineDefinition>>;
}

type SharedRuleName = keyof typeof SHARED_RULES;
type RuleOfEveryProtocol = 'pre-vote' | 'campaign' | 'vote' | 'elect' | 'step-down' | 'propose' | 'accept' | 'commit' | 'resend' | 'learn';
type RuleOfEveryNode = 'apply' | 'request' | 'read' | 'lease' | 'restart' | 'checkpoint' | 'install' | 'change' | 'transfer';
type OptionalRuleName = 'take-over' | 'follower-lease';

export type RuleName = SharedRuleName | RuleOfEveryProtocol | RuleOfEveryNode | OptionalRuleName;

export type RuleCatalog = Readonly<Record<Exclude<RuleName, OptionalRuleName>, Rule> & Partial<Record<OptionalRuleName, Rule>>>;

/** The rule that a claim shows. */
export interface RuleUse {
  readonly rule: RuleName;
  readonly title: string;
  /** The values of each executed line. A protocol whose rule has no line of that name ignores it. */
  readonly executed: Readonly<Record<string, string | false>>;
}

/** The rules that do not depend on the protocol. */
export const SHARED_RULES = {
  faults: {
    codes: [],
    heading: 'at any time:',
    lines: {
      network: 'the network may lose, delay or duplicate a message',
      crash: 'a node may crash, and keeps only what fsync has written',
      quorum: 'without a quorum, no write completes',
    },
  },
  client: {
    codes: [],
    heading: 'to execute a command:',
    lines: {
      send: 'send it with the session’s next sequence number',
      retry: 'on timeout: send it again, with the same number',
      reply: 'on Reply: the command is done',
    },
  },
  heartbeat: {
    codes: [],
    heading: 'as the leader, at a fixed interval:',
    lines: {
      send: 'send a heartbeat to the other members',
      reset: 'a follower that hears its leader resets its election timer',
      timeout: 'a follower whose timer expires tries to become the leader',
    },
  },
  check: { codes: [], heading: 'after every event:', lines: { check: 'check the invariants', stop: 'if one is violated: report it' } },
} as const satisfies Readonly<Record<string, Rule>>;

/** Returns the first line that a rule switch removes. */
export function findRemovedLine(catalog: Partial<RuleCatalog>, ruleSwitch: AnyRuleSwitch): string | undefined {
  const lines = Object.values(catalog).flatMap((rule) => Object.values(rule.lines));
  return lines.find((line) => typeof line !== 'string' && line[1] === ruleSwitch)?.[0]?.trim();
}

// Finds the rule that a step shows. It sees only the step's claims and the configuration, and marks a line as executed only if a claim
// establishes that. An unmarked line may or may not have been executed.
import { isClient, nodeName, type NodeId, type Terms } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { formatBallot } from '../../consensus/index.ts';
import type { Claim, ClaimKind, HeadlineKind } from '../claims/claim.ts';
import { nameEntries, nameSlots, slotsOf, type Tally, type MessageRef } from '../claims/parts.ts';
import { nameEntry, nameOperation } from '../claims/entry-names.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { repliesBeforeSync, ruleSwitchesOf, type WorldConfig } from '../sim/index.ts';
import type { RuleCatalog, RuleName, RuleUse } from './rule.ts';
import type { AnyRuleSwitch } from '../sim/protocol/protocol-registry.ts';
import { ONE_VALUE_RULE_USES } from './one-value-uses.ts';

interface RuleLine {
  readonly code: string;
  /** The actual values, such as `1.n5 < 2.n1`, if the line was executed. Null if no claim says that it was. */
  readonly values: string | null;
  /** The rule switch that removes the line, if safety depends on it. */
  readonly ruleSwitch: AnyRuleSwitch | null;
  readonly isRemoved: boolean;
}

export interface StepRule {
  readonly title: string;
  readonly codes: readonly string[];
  readonly heading: string;
  readonly lines: readonly RuleLine[];
}

interface Protocol {
  readonly terms: Terms;
  readonly catalog: Partial<RuleCatalog>;
}

const ruleWithSwitch = (catalog: Partial<RuleCatalog>, ruleSwitch: AnyRuleSwitch): RuleName =>
  (Object.keys(catalog) as RuleName[]).find((name) => Object.values(catalog[name]!.lines).some((line) => line[1] === ruleSwitch))!;

const general = (rule: RuleName, title: string, executed: RuleUse['executed'] = {}): RuleUse => ({ rule, title, executed });
const at = (node: NodeId, rule: RuleName, executed?: RuleUse['executed']): RuleUse =>
  general(rule, `The rule at ${nodeName(node)}`, executed);
const fault = (executed: RuleUse['executed'] = {}): RuleUse => general('faults', 'The faults that the protocol must survive', executed);
const client = (executed: RuleUse['executed']): RuleUse => general('client', 'The rule at the client', executed);
const readDisk = ({ node }: { readonly node: NodeId }): RuleUse => at(node, 'restart', { read: '' });
const refuseDisk = ({ node }: { readonly node: NodeId }): RuleUse => at(node, 'restart', { damaged: '' });

const nameQuorumSize = ({ electorates }: Tally): string => electorates.map((e) => `${e.needed} of ${e.members.length}`).join(' and ');

/** The rule that handles each type of message. */
const RECEIVING_RULES: Readonly<Partial<Record<MessageRef['type'], RuleName>>> = {
  PreVote: 'pre-vote',
  PreVoteReply: 'pre-vote',
  Prepare: 'vote',
  RequestVote: 'vote',
  Promise: 'elect',
  Vote: 'elect',
  Reject: 'step-down',
  Accept: 'accept',
  AppendEntries: 'accept',
  Accepted: 'commit',
  AppendReply: 'commit',
  Heartbeat: 'learn',
  CatchUpRequest: 'learn',
  CatchUpReply: 'learn',
  InstallCheckpoint: 'install',
  InstallSnapshot: 'install',
  TimeoutNow: 'transfer',
  Request: 'request',
};

function atReceiver({ to, type }: MessageRef, executed?: RuleUse['executed']): RuleUse | undefined {
  const rule = RECEIVING_RULES[type];
  return isClient(to) ? client({}) : rule && at(to, rule, executed);
}

type FindUse<K extends ClaimKind> = (claim: Claim<K>, t: Protocol) => RuleUse | undefined;
type RuleUses = { readonly [K in ClaimKind]?: FindUse<K> | null };

/** Each headline has an entry, which is null if no line of the pseudocode explains it. Another claim has one only to add lines. */
const RULE_USES: RuleUses & Required<Pick<RuleUses, HeadlineKind>> = {
  ...ONE_VALUE_RULE_USES,
  start: null,
  'messages-lost': ({ losses }) => fault({ network: `${losses.length} lost` }),
  'deliveries-changed': ({ messages }) => fault({ network: messages[0]!.type }),
  crash: ({ node, cause }) => (cause === 'sync-failed' ? at(node, 'accept', { failure: '' }) : fault({ crash: nodeName(node) })),
  'sync-retried': ({ node }) => at(node, 'accept'),
  'checkpoint-delay': ({ node, entry }) => at(node, 'accept', { write: nameEntry(entry), fsync: '' }),
  'accepted-without-vote': ({ message }) => at(message.to, 'accept', { reply: '' }),
  dropped: ({ messages }) => fault({ network: `${messages.length} lost` }),
  'message-lost': () => fault({ network: '1 lost' }),
  'delivery-changed': ({ message }) => fault({ network: message.type }),
  'no-quorum': () => fault({ quorum: '' }),
  handled: ({ message, outcome }, t) =>
    atReceiver(message, {
      grant: outcome === 'promised' && (message.type === 'Prepare' ? formatBallot(message.ballot!) : nodeName(message.from)),
      write: outcome === 'voted' && (message.type === 'Accept' ? nameSlots([message.slot], t.terms) : ''),
      wait: outcome === 'counted' && nodeName(message.from),
    }),
  follows: ({ message }) => atReceiver(message),
  restart: ({ node, ballot, isDamaged }) => at(node, 'restart', isDamaged ? { damaged: '' } : { read: formatBallot(ballot), follow: '' }),
  'tail-cut': readDisk,
  'damage-found': refuseDisk,
  'disk-found-empty': refuseDisk,
  'checkpoint-loaded': readDisk,
  'promise-restored': ({ node, ballot }) => at(node, 'restart', { read: formatBallot(ballot) }),
  'promise-misread': readDisk,
  'entries-replayed': ({ node }) => at(node, 'apply'),
  'entries-restored': readDisk,
  'entries-skipped': readDisk,
  'power-restored': () => fault(),
  'nodes-recover': ({ action }) => general(action === 'entries-replayed' ? 'apply' : 'restart', 'The rule at each node'),
  'vote-forgotten': ({ node }) => at(node, 'restart', { follow: '' }),

  'pre-vote': ({ node, messages }) => at(node, 'pre-vote', { ask: formatNodeNames(messages.map((m) => m.to)) }),
  campaign: ({ node, ballot }) => at(node, 'campaign', { ballot: formatBallot(ballot) }),
  'ballot-raised': ({ node }) => at(node, 'campaign'),
  'election-request': ({ messages }) => general('vote', `The rule at each node, when ${messages[0]!.type} arrives`),
  promise: ({ message }) => at(message.to, 'vote', { grant: formatBallot(message.ballot!) }),
  'vote-refused'(claim) {
    if (claim.isPreVote) return at(claim.node, 'pre-vote', { refuse: nodeName(claim.candidate) });
    if (claim.reason === 'lease') return at(claim.node, 'lease', { refuse: nodeName(claim.candidate) });
    if (claim.reason === 'higher-ballot') return at(claim.node, 'vote', { outdated: `at ${formatBallot(claim.ballot)}` });
    if (claim.reason === 'voted') return at(claim.node, 'vote', { voted: nodeName(claim.votedFor) });
    return at(claim.node, 'vote', { behind: claim.reason === 'log' && `index ${claim.candidates.index}, term ${claim.candidates.term}` });
  },
  'no-campaign': ({ node, reason }) => (reason === 'lease' ? at(node, 'lease', { refuse: nodeName(node) }) : at(node, 'campaign')),
  'second-vote': ({ node, candidate }) => at(node, 'vote', { grant: nodeName(candidate) }),
  'vote-for-old-log': ({ node, candidate }) => at(node, 'vote', { grant: nodeName(candidate) }),
  'split-vote': () => general('vote', 'The rule at each server'),
  'old-promise': ({ message, ballot, isCounted }) =>
    at(message.to, 'elect', { outdated: !isCounted && `${formatBallot(message.ballot!)} < ${formatBallot(ballot)}` }),
  'election-failed': ({ node, tally }) => at(node, 'elect', { wait: `${tally.nodes.length} so far` }),
  elected: ({ leader, ballot, tally }) => at(leader, 'elect', { wait: formatNodeNames(tally.nodes), lead: formatBallot(ballot) }),
  'step-down': ({ node, why, ballot, seen }) =>
    at(node, 'step-down', { [why]: seen === null ? '' : `${formatBallot(seen)} > ${formatBallot(ballot)}` }),
  summary: ({ leader }) => (leader === null ? undefined : at(leader.node, 'heartbeat')),
  abdicate: ({ node }) => at(node, 'step-down'),
  'two-leaders': ({ leader, old }) => general('accept', `The rule at ${nodeName(leader)}, if an entry from ${nodeName(old)} arrived now`),
  adopt: ({ leader, entries }, t) => at(leader, 'take-over', { highest: '', adopt: nameSlots(slotsOf(entries), t.terms) }),
  'adopt-case': ({ leader, entries }, t) => at(leader, 'take-over', { highest: '', adopt: nameSlots(slotsOf(entries), t.terms) }),
  'gap-skipped': ({ leader, slots }, t) => at(leader, 'take-over', { fill: nameSlots(slots, t.terms) }),
  fill: ({ leader, slots }, t) => at(leader, 'take-over', { fill: nameSlots(slots, t.terms) }),

  propose: ({ leader, entries, messages }, t) =>
    at(leader, 'propose', { append: nameSlots(slotsOf(entries), t.terms), send: messages.length > 0 && nameEntries(entries) }),
  vote: ({ node, entry, waits }) => at(node, 'accept', { write: nameEntry(entry), fsync: waits && '' }),
  'acknowledgment-sent': ({ message }) => at(message.from, 'accept', { fsync: '', reply: message.type === 'Accepted' && '' }),
  'accept-refused': ({ message, promised }) =>
    at(message.to, 'accept', { outdated: `${formatBallot(message.ballot!)} < ${formatBallot(promised)}` }),
  mismatch: ({ node, slot }) => at(node, 'accept', { mismatch: `index ${slot}` }),
  truncated: ({ node }) => at(node, 'accept'),
  replaced: ({ node, entry, messages }) =>
    messages[0]?.type === 'Accept' || messages[0]?.type === 'AppendEntries'
      ? at(node, 'accept', { write: nameEntry(entry) })
      : at(node, 'learn'),
  'chosen-unknown': () => general('commit', 'The rule by which a leader finds out'),
  'chosen-late': () => general('commit', 'The rule by which a leader finds out'),
  learned: ({ leader, entries }, t) => at(leader, 'commit', { chosen: nameSlots(slotsOf(entries), t.terms) }),
  acknowledged: ({ node, tally }) => at(node, 'commit', { quorum: nameQuorumSize(tally), wait: formatNodeNames(tally.nodes) }),
  routine: ({ slots }, t) => general('commit', 'The rule at the leader', { chosen: nameSlots(slots, t.terms) }),
  load({ report: { limits, outage } }) {
    if (outage === 'no-leader' || limits[0] === 'elections') return general('campaign', 'The rule at each node');
    if (limits[0] === 'window') return general('request', 'The rule at the leader');
    return general('accept', 'The rule at each node, for every entry');
  },
  'time-passes': null,
  'load-set': null,
  'load-unchanged': null,
  'follower-lag': null,
  'write-trial': null,
  'slow-leader-sync': null,
  'lease-wait': ({ leader, holders }) => at(leader, 'follower-lease', { wait: formatNodeNames(holders) }),
  gap: ({ leader, open }, t) => at(leader, 'apply', { gap: nameSlots([open], t.terms) }),
  blocked: ({ node, open }, t) => at(node, 'apply', { gap: nameSlots([open], t.terms) }),
  applied: ({ node, slots, replies }, t) => at(node, 'apply', { apply: nameSlots(slots, t.terms), reply: replies.length > 0 && '' }),
  'duplicate-skipped': ({ node, operation }) => at(node, 'apply', { duplicate: nameOperation(operation) }),
  resend: ({ leader, slots }, t) => at(leader, 'resend', { send: nameSlots(slots, t.terms) }),
  'catch-up-request': ({ node, from }) => at(node, 'learn', { ask: nodeName(from) }),
  'catch-up': ({ node, entries }, t) => at(node, 'learn', { copy: nameSlots(slotsOf(entries), t.terms) }),
  'caught-up-after-pause': ({ node }) => at(node, 'learn'),
  'follower-learned': ({ message }) => atReceiver(message),
  'unchecked-commit': ({ node, slot }, t) => at(node, 'learn', { commit: nameSlots([slot], t.terms) }),
  checkpoint: ({ node, slot, isTruncated }, t) =>
    at(node, 'checkpoint', { state: `after ${nameSlots([slot], t.terms)}`, sessions: '', fsync: '', truncate: isTruncated && '' }),
  'checkpoint-begun': ({ node }) => at(node, 'checkpoint'),
  'checkpoint-awaited': ({ leader }) => at(leader, 'checkpoint'),
  'checkpoint-round': ({ leader }) => at(leader, 'checkpoint'),
  'checkpoint-round-ended': ({ leader }) => at(leader, 'checkpoint', { truncate: '' }),
  'entry-skipped': ({ node }) => at(node, 'checkpoint'),
  'checkpoint-withheld': ({ node }) => at(node, 'install'),
  'checkpoint-sent': ({ node, to }) => at(node, 'install', { send: nodeName(to) }),
  'checkpoint-installed': ({ node, slot }, t) => at(node, 'install', { install: nameSlots([slot], t.terms) }),

  request: ({ commands }) => client({ send: `number ${commands[0]!.sequence}` }),
  retry: ({ commands }) => client({ retry: `number ${commands[0]!.sequence}` }),
  'retry-at-leader': ({ sequence }) => client({ retry: `number ${sequence}` }),
  'retry-arrives': ({ message }) => atReceiver(message),
  'late-reply': ({ node }) => at(node, 'apply', { reply: '' }),
  answered: ({ operation }) => client({ reply: nameOperation(operation) }),
  redirect: ({ node, leader }) => at(node, 'request', { redirect: leader === 0 ? '' : nodeName(leader) }),
  queued: ({ node, operation }) => at(node, 'request', { queue: nameOperation(operation) }),
  'duplicate-request': ({ node }) => at(node, 'request'),
  'stored-reply': ({ node, operation }) => at(node, 'request', { stored: nameOperation(operation) }),
  'request-blocked': null,
  // These summarize several steps, and show the rule of the last one.
  'routine-write': null,
  'stored-replies': null,
  'answered-together': null,
  'read-check': ({ node, needs }) => (needs === 'quorum' ? at(node, 'read', { confirm: '' }) : at(node, 'follower-lease', { ask: '' })),
  'local-read': ({ node, by, isStale }) =>
    by === 'lease'
      ? at(node, 'lease', { answer: '' })
      : at(node, 'read', isStale ? { stale: '' } : { confirm: by === 'quorum' && '', answer: by !== null && '' }),

  'node-added': null,
  change: ({ node }) => at(node, 'change'),
  'prepare-new-members': ({ leader }) => at(leader, 'change'),
  'takes-effect': ({ from }) => general('change', 'The rule at each node', { effect: `slot ${from}` }),
  window: ({ leader, slots }, t) => at(leader, 'change', { fill: nameSlots(slots, t.terms) }),
  'in-effect': ({ node, members }) => at(node, 'change', { effect: formatNodeNames(members) }),
  transfer: ({ node, to, stage }) => at(node, 'transfer', stage === 'sent' ? { lease: '', send: nodeName(to) } : {}),
  input: ({ input }, t) =>
    input.kind === 'break-rule' ? general(ruleWithSwitch(t.catalog, input.name), 'The rule at each node') : fault(),
  'input-refused': null,
  'rule-skipped': ({ ruleSwitch, node }, t) =>
    general(ruleWithSwitch(t.catalog, ruleSwitch), `The rule at ${node === null ? 'each node' : nodeName(node)}`),
  violation: ({ violation }) => general('check', 'The rule of the simulator', { check: '', stop: violation.invariant }),
  'write-lost': null,
  'loss-unknown': null,
  harm: null,
};

function findUse<K extends ClaimKind>(claim: Claim<K>, t: Protocol): RuleUse | undefined {
  const uses: RuleUses = RULE_USES;
  return uses[claim.kind]?.(claim, t);
}

function listUses(claims: readonly Claim[], config: WorldConfig, catalog: Partial<RuleCatalog>): readonly RuleUse[] {
  const protocol = { terms: termsOf(config), catalog };
  return claims.flatMap((claim) => findUse(claim, protocol) ?? []).filter((use) => use.rule in catalog);
}

/**
 * The first claim that has a rule selects it. Later claims about the same rule at the same node add their lines. Returns null if no claim
 * has a rule.
 */
export function ruleOfStep(claims: readonly Claim[], config: WorldConfig, catalog: Partial<RuleCatalog>): StepRule | null {
  const uses = listUses(claims, config, catalog);
  if (uses.length === 0) return null;
  const { rule, title } = uses[0]!;
  const executed = new Map(uses.flatMap((use) => (use.rule === rule && use.title === title ? Object.entries(use.executed) : [])));
  const { codes, heading, lines } = catalog[rule]!;
  const shown = Object.entries(lines).flatMap(([name, line]): RuleLine[] => {
    const [code, ruleSwitch] = typeof line === 'string' ? [line, null] : line;
    if (ruleSwitch !== null && !ruleSwitchesOf(config.protocol).includes(ruleSwitch) && !config.switches.includes(ruleSwitch)) return [];
    const skipsFsync = name === 'fsync' && rule !== 'checkpoint' && repliesBeforeSync(config);
    const isRemoved = skipsFsync || (ruleSwitch !== null && config.switches.includes(ruleSwitch));
    const values = executed.get(name) ?? false;
    return [{ code, ruleSwitch, isRemoved, values: isRemoved || values === false ? null : values }];
  });
  return { title, codes, heading, lines: shown };
}

// Checks of the claims about a run with rule code. A call is checked against the event's notes, and is executed again.
import type { Command, CommandId } from '../../../src/consensus/index.ts';
import { RULE_FUNCTION_NAMES, type RuleCall, type RuleProgram } from '../../../src/consensus/rule-code.ts';
import { compileRules } from '../../../src/consensus/rule-sandbox.ts';
import type { LoggedCommand, NodeCall, RuleCodeClaims } from '../../../src/core/claims/rule-code-claims.ts';
import { judgeCall } from '../../../src/core/rule-code/judge-call.ts';
import { ensureBallotEnds, ensureBallotStarts, ensureFirstChoice, ensureLearns, ensureRequest, forEachAction } from './action-checks.ts';
import { ensure, ensureEqual, ensureList, isEqual, range, reject } from './ensure.ts';
import { LOSS_CHECKS } from './loss-checks.ts';
import { hasRole, knownEntryOf, knowsChosen, voteOf } from './nodes.ts';
import { decisionOf, firstChoiceOf, wantedBy } from './one-value-facts.ts';
import type { RunEvent } from './run-record.ts';
import { entriesIn, includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';

const STALL_EVENTS = 1_024;

const programOf = ({ run }: Scene): RuleProgram => compileRules((run.header.config.rules ?? reject('the run has no code')).source);

const callsIn = ({ notes, noteActors, actor }: RunEvent): NodeCall[] =>
  notes.flatMap((note, i) =>
    note.kind === 'rule-call'
      ? { node: noteActors?.[i] ?? actor, slot: note.slot ?? null, call: note.call, entriesByValue: note.entries }
      : [],
  );

const violatedBy = (call: RuleCall, scene: Scene): readonly string[] =>
  judgeCall(call, programOf(scene)).filter((id) => scene.run.header.config.rules!.focus?.includes(id) ?? true);

function ensureCall({ node, slot, call, entriesByValue }: NodeCall, then: Scene): void {
  ensure(
    callsIn(then.event).some((made) => isEqual(made, { node, slot, call, entriesByValue })),
    'the event makes no such call',
  );
  ensureEqual(call, programOf(then).call(call.name, call.args), 'result and lines');
}

const ensureNoLaterInput = ({ run, count }: Scene): void =>
  ensure(
    run.journal.every(({ event }) => event < count),
    'the run has a later input',
  );

const isSameCommand = (a: CommandId, b: CommandId): boolean => a.session === b.session && a.sequence === b.sequence;

function listChosenCommands(scene: Scene, slot: number): readonly Command[] {
  const { entry } = firstChoiceOf(scene, slot) ?? reject(`slot ${slot} is not chosen`);
  return entry.type === 'commands' ? entry.commands : [];
}

const ensureLogged = ({ command, slot }: LoggedCommand, scene: Scene): void =>
  ensure(
    listChosenCommands(scene, slot).some((each) => isSameCommand(each, scene.command(command))),
    'the command is not chosen in that slot',
  );

export const RULE_CODE_CHECKS: Checks<keyof RuleCodeClaims> = {
  'uses-code': ({ functions }, scene) =>
    ensureEqual(
      functions,
      RULE_FUNCTION_NAMES.filter((name) => name in programOf(scene).functions),
      'functions',
    ),
  'rule-call'(claim, scene) {
    const { call, isWrong, firstLine, lastLine } = claim;
    ensureCall(claim, scene.eventOf(claim));
    ensureEqual(isWrong, violatedBy(call, scene).length > 0, 'wrong');
    ensureEqual({ firstLine, lastLine }, programOf(scene).functions[call.name], 'lines of the function');
  },
  'rule-broken'(claim, scene) {
    ensureCall(claim, scene.eventOf(claim));
    ensure(violatedBy(claim.call, scene).includes(claim.property), 'the call does not violate that property');
    ensureEqual(claim.omitsRule, scene.run.header.config.rules!.isExercise, 'omission of the rule');
  },
  'rule-broken-again'(claim, scene) {
    const then = scene.eventOf(claim);
    ensureCall(claim, then);
    const violates = ({ call }: NodeCall): boolean => violatedBy(call, scene).includes(claim.property);
    ensure(violates(claim) && then.past.flatMap(callsIn).filter(violates).length > 1, 'the violation is not repeated');
  },
  'code-failed'({ failure }, { run, count }) {
    ensure(count === run.events.length, 'the code does not fail in the next event');
    ensureEqual(failure, run.failure, 'failure');
  },
  'ballot-started': (claim, scene) => void ensureBallotStarts(claim, scene),
  'ballot-abandoned': (claim, scene) =>
    ensureEqual(claim.isTimeout, ensureBallotEnds(claim, claim.seen, scene).event.happening.kind === 'timer', 'timeout'),
  'request-answered'(claim, scene) {
    const { ballot, proposal } = claim;
    forEachAction(claim, claim.answers, scene, (answer, then) => {
      const reply = ensureRequest(answer.message, ballot, proposal?.entry ?? null, then);
      const { to, message } = then.ensureHandled();
      ensureEqual(proposal?.slot, entriesIn(message)[0]?.slot, 'slot');
      ensureEqual([answer.reply, answer.reported], [reply?.type ?? null, reply?.type === 'Promise' ? reply.votes : []], 'reply');
      ensureEqual(answer.promised, then.node(to).promised, 'promise');
      ensureEqual(
        answer.writesVote,
        votesWrittenIn(then.event).some((vote) => isEqual(vote, { ...proposal, ballot })),
        'writes the vote',
      );
    });
  },
  'message-received': (claim, scene) => void scene.eventOf(claim).ensureHandled([claim.message]),
  'phase-1-ended'(claim, scene) {
    const { node, ballot, senders } = claim;
    const then = scene.eventOf(claim, node);
    ensure(
      hasRole(then.previous.node(node), 'candidate', ballot) && !hasRole(then.node(node), 'candidate', ballot),
      'Phase 1 does not end',
    );
    ensureList(senders, 'senders');
    for (const from of senders)
      ensure(
        then.sent(from, node).some((m) => m.message.type === 'Promise' && then.fateOf(m) === 'handled'),
        `no promise of n${from} has arrived`,
      );
  },
  'entries-proposed'(claim, scene) {
    const then = scene.eventOf(claim, claim.node);
    const { ballot, leadership } = then.node(claim.node).paxos!;
    ensureEqual(claim.ballot, ballot, 'ballot');
    for (const { slot, entry } of claim.entries) {
      ensureEqual(entry, leadership?.proposals.get(slot)?.entry, 'proposal');
      ensure(then.previous.node(claim.node).paxos!.leadership?.proposals.has(slot) !== true, 'the proposal is not new');
    }
    then.ensureAllSent(claim.messages, ({ message }) => message.type === 'Accept' && includesEntry(claim.entries, message));
  },
  'entry-chosen': (claim, scene) => ensureFirstChoice(claim, claim.slot, scene),
  'treated-as-chosen'(claim, scene) {
    forEachAction(claim, claim.nodes, scene, (node, then) => {
      ensureEqual(claim.source, then.event.handled?.message.type ?? null, 'source');
      for (const entry of claim.entries) ensureLearns(node, entry, then);
    });
  },
  'not-first-chosen'(claim, scene) {
    scene.ensureSupport(claim);
    ensureEqual(claim.first, firstChoiceOf(scene, claim.slot)?.entry ?? null, 'first choice');
    ensure(!isEqual(claim.first, claim.entry), 'the entry was chosen first');
  },
  'entries-applied'(claim, scene) {
    const then = scene.eventOf(claim, claim.node);
    const node = then.node(claim.node);
    const slots = range(then.previous.node(node.id).appliedIndex + 1, node.appliedIndex);
    ensureEqual(
      claim.entries,
      slots.map((slot) => ({ slot, entry: knownEntryOf(node, slot) })).filter(({ entry }) => entry !== undefined),
      'entries',
    );
    const skipped = then.event.notes.flatMap((note) => (note.kind === 'apply' ? note.results.filter(({ repeated }) => repeated) : []));
    const [claimed, actual] = [claim.skipped, skipped].map((commands) => commands.map(({ session, sequence }) => [session, sequence]));
    ensureEqual(claimed, actual, 'skipped commands');
    then.ensureAllSent(claim.replies, ({ message }) => message.type === 'Reply');
  },
  unapplied(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensure(
      node.status === 'up' && node.appliedIndex < claim.slot && knownEntryOf(node, claim.slot),
      'the slot does not wait to be applied',
    );
  },
  'acceptor-memory'(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    const votes = range(1, node.state.log.last()).map((slot) => ({ slot, ...voteOf(node, slot) }));
    ensureEqual([claim.promised, claim.votes], [node.promised, votes.filter(({ entry }) => entry !== undefined)], 'promise and votes');
  },
  undecided(claim, scene) {
    scene.ensureSupport(claim);
    ensureList(claim.nodes, 'nodes');
    for (const node of claim.nodes.map((id) => scene.node(id)))
      ensure(node.status === 'up' && wantedBy(scene, node.id) && decisionOf(node) === null, `n${node.id} awaits no decision`);
  },
  stalled(_claim, scene) {
    ensureNoLaterInput(scene);
    for (const { number, notes, worldNotes } of scene.undisturbedFuture.slice(0, STALL_EVENTS))
      ensure(
        [...notes, ...worldNotes].every(({ kind }) => !['chosen', 'apply', 'answered'].includes(kind)),
        `event ${number} makes progress`,
      );
  },
  'write-was-missed'(claim, scene) {
    const command = scene.command(claim.command);
    ensure(scene.isAnswered(command), 'the command has no reply');
    const { event } = command.answer!;
    LOSS_CHECKS['missed-write']({ ...claim, kind: 'missed-write', isLost: false, events: [event] }, scene.after(event));
  },
  'read-contradicts-log'(claim, scene) {
    const { read, write, repeated } = claim;
    scene.ensureSupport(claim);
    for (const logged of [read, write]) ensureLogged(logged, scene);
    const { result, reply } = scene.command(read.command).answer ?? reject('the read has no reply');
    const { key } = read.command.operation;
    const log = range(1, read.slot).flatMap((slot) => listChosenCommands(scene, slot));
    const earlier = log.slice(
      0,
      log.findIndex((command) => isSameCommand(command, read.command)),
    );
    const originals = earlier.filter((a, i) => !earlier.slice(0, i).some((b) => b.session === a.session && b.sequence >= a.sequence));
    const latest = originals.findLast(({ operation }) => operation.op !== 'get' && operation.key === key) ?? reject('the log has no write');
    ensure(isSameCommand(latest, write.command), 'another write is the last one');
    ensure(latest.operation.op === 'put' && latest.operation.value !== result.value, 'the read returns that write');
    if (repeated === null) return;
    ensureLogged(repeated, scene);
    ensure(
      repeated.command.operation.key === key && write.slot <= repeated.slot && repeated.slot <= read.slot,
      'it is unrelated to the read',
    );
    const executions = scene.run.executions.onNode(reply.from, reply.sentIn + 1).filter((x) => isSameCommand(x, repeated.command));
    ensure(
      executions.slice(1).some(({ slot }) => slot === repeated.slot),
      'that command is not executed again',
    );
  },
  'votes-at-timeout'(claim, scene) {
    scene.ensureSupport(claim);
    const voters = scene.nodes.filter((node) => {
      const entry = voteOf(node, claim.slot)?.entry;
      return node.status === 'up' && entry?.type === 'commands' && entry.commands.some((each) => isSameCommand(each, claim.command));
    });
    ensureEqual(
      claim.voters,
      voters.map(({ id }) => id),
      'voters',
    );
    ensure(!scene.isAnswered(scene.command(claim.command)), 'the command has a reply');
    ensure(!scene.nodes.some((node) => node.status === 'up' && knowsChosen(node, claim.slot)), 'a node treats the slot as chosen');
  },
  'run-ended'(claim, scene) {
    const { violation } = scene.run;
    ensureNoLaterInput(scene);
    ensureEqual(claim.violation, violation !== null && violation.event < scene.count ? violation : null, 'violation');
    if (claim.repeated === undefined) return;
    ensure(violation?.invariant === 'I8', 'no command is executed twice');
    const { session, sequence } = scene.command(claim.repeated);
    const executions = scene.run.executions.onNode(scene.run.events[violation.event]!.actor, violation.event + 1);
    ensure(executions.filter((x) => x.session === session && x.sequence === sequence).length > 1, 'that command is not repeated');
  },
};

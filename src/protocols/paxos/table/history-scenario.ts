// Writes scenarios that reach a table from empty disks. The times assume the default delays: 1 ms for an fsync, 10 ms for a message.
import { spellAddress, spellNode, type NodeId, type Slot } from '../../../base/index.ts';
import { quorumOptionsOf, type LogTable } from '../../../core/table/log-table.ts';
import { entryCommandText } from '../../../core/table/table-value.ts';
import { NO_BALLOT, spellBallot, type Ballot } from '../../../consensus/index.ts';
import { lastReportedSlot, nextRound, reportedValue } from './decide-future.ts';
import { planEngineRun, type PlannedBallot } from './engine-run.ts';
import { nodeIds, votesInSlot, type TableModel } from './table-model.ts';
import { countNodes, hasNode, listNodes, type NodeSet } from './node-sets.ts';

const DEFAULT_WINDOW = 8;
/** Leaves room for further lines within a scenario's limit of 2,000 directives. */
const MAX_LINES = 1900;
const MAX_EXPECTED_SLOTS = 64;

/** Returns a scenario that ends with `expect` lines for the table, or null if no run of the engine was found. */
export function historyLines(model: TableModel): string[] | null {
  if (model.table.chosenPrefix !== undefined) return null;
  const plan = planEngineRun(model);
  if (plan === null) return null;
  const window = model.slots.length > DEFAULT_WINDOW ? ` window=${model.slots.length}` : '';
  const lines = [`cluster ${model.nodes} exact ${clusterOptions(model)} resend=10s client-timeout=60s${window}`];
  if (plan.some(({ ballot }) => ballot.node > model.nodes))
    lines.push(`# ${spellNode(model.nodes + 1)} is a proposer, but not an acceptor.`, 'add-node');
  plan.forEach((planned, i) => lines.push(...ballotLines(model.nodes, planned, i === plan.length - 1)));
  const withOwner = (ballot: Ballot): Ballot =>
    ballot.node > 0 ? ballot : (plan.find((p) => p.ballot.round === ballot.round)?.ballot ?? ballot);
  lines.push('# The nodes now hold the table.', ...expectTableLines(model.table, withOwner));
  return lines.length > MAX_LINES ? null : lines;
}

/** Returns the `expect` lines for a table's known promises and the votes in its first slots. */
export function expectTableLines({ rows, chosenPrefix = 0 }: LogTable, withOwner = (ballot: Ballot): Ballot => ballot): string[] {
  return rows.map(({ promised, entries }, i) => {
    const on = `on ${spellNode(i + 1)}`;
    const promise = promised === null || promised.round === 0 ? [] : [`promised ${spellBallot(withOwner(promised))} ${on}`];
    const votes = entries
      .slice(0, chosenPrefix + MAX_EXPECTED_SLOTS)
      .flatMap((e, s) => (e === null ? [] : [`synced ${s + 1} ${spellBallot(withOwner(e.ballot))} ${entryCommandText(e)} ${on}`]));
    const conditions = [...promise, ...votes];
    return `expect ${conditions.length === 0 ? `up ${spellNode(i + 1)}` : conditions.join(' and ')}`;
  });
}

function ballotLines(nodes: number, planned: PlannedBallot, isLast: boolean): string[] {
  const { ballot, quorum, promisers, proposals, commitIndex } = planned;
  const leader = spellNode(ballot.node);
  const others = nodeIds(nodes).filter((node) => node !== ballot.node);
  const lines = [
    `# Ballot ${spellBallot(ballot)}`,
    `timeout ${leader} ballot ${ballot.round}${ballot.node > nodes ? ' as proposer' : ''}`,
    ...proposals.filter((p) => p.isNew).map((p) => `command ${commandText(p.value)} to ${leader}`),
    'run 2ms',
    ...others.filter((node) => !hasNode(promisers, node)).map((node) => `drop Prepare ${leader} -> ${spellNode(node)}`),
  ];
  // After the restart, every message of this ballot has arrived or is lost.
  const restart = ['run 25ms', `restart ${leader}`, 'run 1ms'];
  if (quorum === 0) return [...lines, `crash ${leader}`, ...restart];
  const late = others.filter((node) => hasNode(promisers & ~quorum, node));
  if (late.length > 0) lines.push('run 12ms', ...late.map((node) => `drop Promise ${spellNode(node)} -> ${leader}`));
  lines.push(`run until leader ${leader}`, ...others.flatMap((node) => dropAcceptLines(planned, node)));
  if (commitIndex > 0) return [...lines, 'run 190ms', `expect applied ${commitIndex} on ${leader}`, `crash ${leader}`, ...restart];
  lines.push('drop all Heartbeat');
  const ownVotes = proposals.filter((p) => hasNode(p.voters, ballot.node)).length;
  return isLast && ownVotes === proposals.length ? [...lines, 'run 15ms'] : [...lines, `crash ${leader} keeping ${ownVotes}`, ...restart];
}

function dropAcceptLines({ ballot, proposals }: PlannedBallot, node: NodeId): string[] {
  const dropped = new Set(proposals.filter((p) => !hasNode(p.voters, node)).map((p) => p.slot));
  return [...dropped].flatMap((first) => {
    if (dropped.has(first - 1)) return [];
    let last = first;
    while (dropped.has(last + 1)) last++;
    return [`drop ${last === first ? `Accept ${first}` : `all Accept ${first}..${last}`} ${spellNode(ballot.node)} -> ${spellNode(node)}`];
  });
}

// Writes the scenario lines that elect the next leader with a given quorum.

/** Returns a value of the table as a scenario writes it. */
export const commandText = (value: string): string => entryCommandText({ ballot: NO_BALLOT, value });

/** Returns the `cluster` options of a demonstration. Checkpoints are off, because they would remove the votes that it checks. */
export const clusterOptions = ({ table }: TableModel): string => ['election=lazy', 'checkpoint=0', ...quorumOptionsOf(table)].join(' ');

export function electionLines(model: TableModel, leader: NodeId, quorum: NodeSet, round = nextRound(model)): string[] {
  const others = nodeIds(model.nodes).filter((node) => !hasNode(quorum, node));
  const groups = [listNodes(quorum), others].map((group) => group.map(spellAddress).join(' '));
  return [
    ...(others.length === 0 ? [] : [`partition ${groups.join(' | ')}`]),
    `timeout ${spellNode(leader)} ballot ${round}`,
    `run until leader ${spellNode(leader)}`,
  ];
}

interface ProposalOptions {
  /** A new command differs from this value. */
  readonly avoided: string | null;
  readonly leader?: NodeId | undefined;
  /** Ends at the step in which the proposal is chosen and another entry is lost, before the leader learns of it. */
  readonly endsAtChoice?: boolean;
}

/** Elects a leader with the quorum, and continues until its proposal in the slot is chosen. */
export function proposalLines(
  model: TableModel,
  quorum: NodeSet,
  slot: Slot,
  { avoided, leader = listNodes(quorum & model.replicas)[0]!, endsAtChoice = false }: ProposalOptions,
): string[] {
  const lines = electionLines(model, leader, quorum);
  if (countNodes(quorum) < model.quorum2) lines.push('heal');
  const commands = slot - Math.max(lastReportedSlot(model, quorum), model.table.chosenPrefix ?? 0);
  const newValue = avoided === 'new' ? 'other' : 'new';
  if (commands > 0) lines.push(`command ${commandText(newValue)} to ${spellNode(leader)}${commands > 1 ? ` ${commands} times` : ''}`);
  const proposed = commandText(reportedValue(votesInSlot(model, slot), quorum) ?? (commands > 0 ? newValue : 'no-op'));
  return [
    ...lines,
    `run until chosen ${slot} ${endsAtChoice ? 'in fact' : `on ${spellNode(leader)}`}`,
    `expect voted ${slot} ${spellBallot({ round: nextRound(model), node: leader })} ${proposed} on ${spellNode(leader)}`,
    `expect chosen ${slot} ${proposed} in fact`,
  ];
}

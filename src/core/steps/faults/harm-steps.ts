// Makes a step of each harm that the run's `HarmTracker` has found, and recalls one in the summary.
import { groupBy, type Slot } from '../../../base/index.ts';
import { isSameCommand, type Command, type Operation } from '../../../consensus/index.ts';
import { findDivergence } from '../../harm/divergence.ts';
import type { Harm } from '../../harm/harm.ts';
import { factsOf } from '../commands/facts.ts';
import { claim, commandsOf, type Claims, type StepContext } from '../step-context.ts';

export const listNewHarms = ({ harms, record }: StepContext): Harm[] => harms.found.filter(({ event }) => event === record.number);

/** Returns one step for each kind of harm that the event does. */
export function explainHarms(c: StepContext): Claims[] {
  return [...groupBy(listNewHarms(c), ({ kind }) => kind).values()].map((harms) => {
    // A replaced command says more than a replaced no-op.
    const harm = harms.find((each) => each.kind === 'two-chosen' && each.first.entry.type === 'commands') ?? harms[0]!;
    const overwritten = harm.kind === 'ran-twice' ? findOverwrittenWrite(c, harm) : undefined;
    return [claim(c, 'harm', { harm, ...(overwritten && { overwritten }) })];
  });
}

/** The step of the harm follows the reply's, which therefore leaves the missed write unsaid. */
export const withoutHarmSentences = (c: StepContext, claims: Claims): Claims =>
  listNewHarms(c).some(({ kind }) => kind === 'missed-write')
    ? claims.map((each) =>
        each.kind === 'missed-write' || each.kind === 'stale-read' || each.kind === 'went-on' ? { ...each, isImplied: true } : each,
      )
    : claims;

/** Says that the replicas with the applied index `slot` disagree, and names the latest other harm. */
export function summarizeHarms(c: StepContext, slot: Slot): Claims {
  const divergence = findDivergence(c.world, slot);
  const harm = c.harms.found.findLast(({ kind }) => kind !== 'diverged' || divergence === null);
  return [
    ...(divergence === null ? [] : [claim(c, 'diverged', divergence)]),
    ...(harm === undefined ? [] : [claim(c, 'past-harm', { harm }, [harm.event])]),
  ];
}

/** Returns the writes that the node has executed in the slot, in order, or null if the history lacks that. */
function findExecutedWrites({ history }: StepContext, { node }: Harm<'ran-twice'>, slot: Slot): Command[] | null {
  for (const entry of history.entriesInSlot(slot)) {
    const results = factsOf(entry, 'applied').findLast((fact) => fact.node === node)?.results;
    if (results === undefined) continue;
    return commandsOf([entry]).filter(
      ({ operation }, i) => operation.op !== 'get' && !results[i]!.repeated && results[i]!.result.ok !== false,
    );
  }
  return null;
}

/** Returns the last write to the same key before the second execution, if the history reaches it and it is another command. */
function findOverwrittenWrite(c: StepContext, harm: Harm<'ran-twice'>): Operation | undefined {
  const { command, second } = harm;
  const batch = findExecutedWrites(c, harm, second.slot) ?? [];
  const position = batch.findLastIndex((write) => isSameCommand(write, command));
  let earlier = position < 0 ? null : batch.slice(0, position);
  for (let slot = second.slot - 1; earlier !== null; earlier = findExecutedWrites(c, harm, slot--)) {
    const found = earlier.findLast(({ operation }) => operation.key === command.operation.key);
    if (found !== undefined) return isSameCommand(found, command) ? undefined : found.operation;
  }
  return undefined;
}

// The clauses for a harm that only one side has done. A harm lies in the past, so they stay true when the state changes.
import { formatInSlot, formatNodeList, formatPossessive, nodeName, type Slot, type Terms } from '../../base/index.ts';
import { clientOfSession, formatBallot, formatStateItem } from '../../consensus/index.ts';
import { nameEntry, nameKey, nameOperation } from '../claims/entry-names.ts';
import type { Harm } from '../harm/harm.ts';

/** Returns ` in slot 3`, or '' if the protocol has only one slot. */
export const inSlot = (slot: Slot, t: Terms): string => (t.onlySlot === undefined ? ` ${formatInSlot(slot, t)}` : '');

export function wordHarm(harm: Harm, t: Terms): string {
  switch (harm.kind) {
    case 'missed-write': {
      const { read, earlier, missedValue } = harm;
      const subject = `${formatPossessive(clientOfSession(read.session))} read of ${nameKey(read.operation)}`;
      if (earlier.operation.op !== 'get')
        return `${subject} has missed ${nameOperation(earlier.operation)}, although that write was acknowledged`;
      const seen = missedValue === null ? 'a deletion' : formatStateItem(read.operation.key, missedValue);
      return `${subject} has missed ${seen}, although an earlier read saw it`;
    }
    case 'diverged': {
      const { groups, key } = harm;
      const states = groups.map(
        ({ nodes, value }) => `${value === null ? `no ${key}` : formatStateItem(key, value)} on ${formatNodeList(nodes)}`,
      );
      return `the replicas have diverged: ${states.join(', but ')}`;
    }
    case 'ran-twice':
      return `${nodeName(harm.node)} has executed ${nameOperation(harm.command.operation)} twice`;
    case 'two-chosen': {
      const { first, second, slot } = harm;
      const verb = first.declaredBy === null && second.declaredBy === null ? 'been' : 'been declared';
      return `both ${nameEntry(first.entry)} and ${nameEntry(second.entry)} have ${verb} ${t.choose.participle}${inSlot(slot, t)}`;
    }
    case 'two-leaders':
      return `both ${formatNodeList(harm.nodes)} have won ${t.nameBallot(formatBallot(harm.ballot))}`;
  }
}

/** Words the other side, which has done no harm of this kind. */
export function wordAbsentHarm(harm: Harm, t: Terms): string {
  switch (harm.kind) {
    case 'missed-write':
      return 'no read has missed a write';
    case 'diverged':
      return 'no replicas have diverged';
    case 'ran-twice':
      return 'no write has been executed twice';
    case 'two-chosen':
      return t.onlySlot === undefined ? `no ${t.slot.singular} has two ${t.choose.participle} entries` : 'no second value is chosen';
    case 'two-leaders':
      return `no ${t.ballot.singular} has had two leaders`;
  }
}

// Table of what each node is doing as proposer, acceptor and learner for one slot. Every node has all three roles, as in real systems.
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { LogCellViewModel, NodeViewModel } from '../../../../core/view/frame.ts';
import { TableHead } from '../../../../ui/kit/Lists.tsx';
import { nodeName, phrase } from '../../../../base/index.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

export function PaxosRolesTable({ slot }: { readonly slot: number }) {
  const frame = useRunState((s) => s.frame);
  if (frame === null) return null;
  return (
    <table
      className="kit-table-compact kit-table-ruled lesson-roles"
      data-part="roles"
      aria-label={modeOf(frame.config).hasLog ? `Node roles in slot ${slot}` : 'Node roles'}
    >
      <TableHead columns={['Node', 'Proposer', 'Acceptor', 'Learner']} />
      <tbody>
        {frame.nodes.map((node) => {
          const cell = frame.log.rows.find((r) => r.node === node.id)?.cells[slot - frame.log.first];
          return (
            <tr key={node.id} data-down={node.status === 'up' ? undefined : true}>
              <th scope="row">{nodeName(node.id)}</th>
              {describeRoles(node, cell).map((text, column) => (
                <td key={column}>{text}</td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Returns what the node does as proposer, acceptor and learner. */
function describeRoles({ status, role, ballot, promised }: NodeViewModel, cell: LogCellViewModel | undefined): readonly string[] {
  if (status === 'crashed') return ['', 'crashed', ''];
  const vote =
    cell === undefined || cell.ballot === null || cell.text === ''
      ? ''
      : `${phrase('voted for')} ${cell.text} ${phrase('in:ballot')} ${cell.ballot.text}`;
  const promise = promised === null ? '' : `promised ${promised.text}`;
  const knows = cell !== undefined && (cell.state === 'chosen' || cell.state === 'applied');
  const proposer = role === 'candidate' ? `prepares ${ballot?.text ?? ''}` : role === 'leader' ? `proposes in ${ballot?.text ?? ''}` : '';
  return [proposer, [promise, vote].filter(Boolean).join(', '), knows ? `learned ${cell.text}` : ''];
}

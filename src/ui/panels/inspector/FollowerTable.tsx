// A Raft leader's nextIndex and matchIndex for each follower.
import type { FollowerIndexes } from '../../../core/sim/reader.ts';
import { Section } from '../../kit/Panel.tsx';
import { NodeName } from './PropertyList.tsx';

const VARIABLES = ['nextIndex', 'matchIndex'] as const;

export function FollowerTable({ followers }: { readonly followers: readonly FollowerIndexes[] }) {
  return (
    <Section title="Followers">
      <table className="inspector-followers" aria-label="Replication state of each follower">
        <thead>
          <tr>
            <th scope="col">Server</th>
            {VARIABLES.map((name) => (
              <th key={name} scope="col">
                <code>{name}</code>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {followers.map((follower) => (
            <tr key={follower.node}>
              <th scope="row">
                <NodeName id={follower.node} />
              </th>
              {VARIABLES.map((name) => (
                <td key={name}>{follower[name]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="kit-fine-print">nextIndex advances when the leader sends an entry, and matchIndex when the follower acknowledges it.</p>
    </Section>
  );
}

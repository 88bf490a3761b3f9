// Membership form: add a node as a learner, select the members, and request the change from the leader. Shows the progress of a pending
// change.
import { useState } from 'react';
import { CirclePlus, Replace, UserCheck } from 'lucide-react';
import { nameOf, type NodeId } from '../../../base/units.ts';
import type { MembershipPolicy } from '../../../protocols/paxos/algorithm/effects.ts';
import { addNode, cancelReconfigure, reconfigure, rejoin } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { Segmented } from '../../kit/Choose.tsx';
import { Section } from '../../kit/Panel.tsx';
import { Status } from '../../kit/Status.tsx';
import { AT_ONCE } from './LiveFields.tsx';
import { changeUnderWay, listMembers, lost, membersNow, refuseMembers, sayMember } from './membership.ts';

/** Limited because votes are counted in a bit mask (core/sim/faults.ts). */
const MAX_NODES = 15;

const POLICIES: readonly { readonly value: MembershipPolicy; readonly label: string; readonly says: string }[] = [
  {
    value: 'alpha-window',
    label: 'α-window',
    says: 'The new members govern α slots after the entry that names them; commands go on meanwhile.',
  },
  {
    value: 'stop-the-world',
    label: 'Stop the world',
    says: 'The leader takes no new commands until all open slots are chosen; the new members govern from the next slot on.',
  },
];

/** The form is keyed by the member list, so the selection resets when the membership changes. */
export function Members() {
  const frame = useRunState((s) => s.frame);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  return frame === null ? null : <Form key={membersNow(frame).join()} frame={frame} disabled={readOnly} />;
}

function Form({ frame, disabled }: { readonly frame: Frame; readonly disabled: boolean }) {
  const [ticked, setTicked] = useState<readonly NodeId[] | null>(null);
  const [policy, setPolicy] = useState<MembershipPolicy>('alpha-window');
  const now = membersNow(frame);
  const chosen = (ticked ?? now).filter((m) => frame.nodes.some((n) => n.id === m));
  const refusal = refuseMembers(chosen, frame);
  const change = changeUnderWay(frame);
  const ask = (): void => {
    void reconfigure(chosen, policy);
  };
  const tick = (id: NodeId, on: boolean): void => setTicked([...chosen.filter((m) => m !== id), ...(on ? [id] : [])].sort((a, b) => a - b));
  return (
    <Section title="Members" note={AT_ONCE}>
      <ul className="controls-members" aria-label="Nodes, and which of them shall be members">
        {frame.nodes.map((n) => (
          <li key={n.id} data-node={n.id}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(n.id)}
                disabled={disabled}
                onChange={(e) => tick(n.id, e.currentTarget.checked)}
              />
              <b>{nameOf(n.id)}</b>
              <span>{sayMember(n, frame)}</span>
            </label>
          </li>
        ))}
      </ul>
      <Lost frame={frame} policy={policy} disabled={disabled} />
      {frame.config.protocol === 'raft' ? (
        <p className="kit-sentence">Raft adds or removes one server directly. Any other change goes through joint consensus.</p>
      ) : (
        <Segmented
          label="How the change is made"
          value={policy}
          options={POLICIES}
          disabled={disabled}
          sentence={POLICIES.find((p) => p.value === policy)!.says}
          onChange={setPolicy}
        />
      )}
      <div className="controls-acts">
        <Button
          size="sm"
          icon={CirclePlus}
          disabled={disabled || frame.nodes.length >= MAX_NODES}
          tooltip="A node with an empty disk: a learner, until it is ticked and the members are changed."
          onClick={() => void addNode()}
        >
          Add a node
        </Button>
        <Button size="sm" look="primary" icon={UserCheck} disabled={disabled || refusal !== ''} onClick={ask}>
          Change members
        </Button>
        {change !== '' && (
          <Button size="sm" look="quiet" disabled={disabled} onClick={() => void cancelReconfigure()}>
            Give the change up
          </Button>
        )}
        {ticked !== null && (
          <Button size="sm" look="quiet" onClick={() => setTicked(null)}>
            As they are
          </Button>
        )}
      </div>
      <Status later className="kit-sentence" data-live={change !== '' || undefined}>
        {change !== ''
          ? change
          : refusal !== ''
            ? refusal
            : `The leader is asked for ${listMembers(chosen)}, in place of ${listMembers(now)}.`}
      </Status>
    </Section>
  );
}

interface LostProps {
  readonly frame: Frame;
  readonly policy: MembershipPolicy;
  readonly disabled: boolean;
}

/** D8: offers to replace members that lost their disks. Without its promises and votes, a node must not vote under its old identity. */
function Lost({ frame, policy, disabled }: LostProps) {
  const changing = changeUnderWay(frame) !== '';
  const stuck = frame.leader === null || changing || frame.nodes.length >= MAX_NODES;
  return lost(frame).map((id) => (
    <div key={id} className="controls-lost">
      <p>
        {nameOf(id)} may have promised or voted what its disk no longer says, so it takes no part (D8). Everything chosen can be learned
        again{' '}
        {changing
          ? 'by another; a change of members is under way.'
          : `under a new identity: n${frame.nodes.length + 1} comes in its place.`}
      </p>
      <Button size="sm" icon={Replace} disabled={disabled || stuck} onClick={() => void rejoin(id, policy)}>
        Rejoin {nameOf(id)} under a new identity
      </Button>
    </div>
  ));
}

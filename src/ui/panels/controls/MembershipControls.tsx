// Membership form: add a node as a learner, select the members, and request the change from the leader. Shows the progress of a pending
// change.
import { useState } from 'react';
import { CirclePlus, Replace, UserCheck } from 'lucide-react';
import { formatAddress, nodeName, type NodeId } from '../../../base/index.ts';
import { MAX_TOTAL_NODES } from '../../../core/sim/config/node-limits.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { protocolHelpOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { MembershipPolicy } from '../../../consensus/index.ts';
import { Button } from '../../kit/Button.tsx';
import { Segmented } from '../../kit/ChoiceControls.tsx';
import { Section } from '../../kit/Panel.tsx';
import { Status } from '../../kit/Status.tsx';
import { addNode, sendSimInput } from '../../state/controls/actions.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import {
  changeMembers,
  DEFAULT_MEMBERSHIP_POLICY,
  describePendingMemberChange,
  nextNodeId,
  validateMemberChange,
  type MembershipFrame,
} from '../cluster/member-changes.ts';
import { APPLIES_IMMEDIATELY_HINT } from './FieldSections.tsx';

const POLICIES: readonly { readonly value: MembershipPolicy; readonly label: string; readonly description: string }[] = [
  {
    value: 'alpha-window',
    label: 'α-window',
    description: 'A membership change in slot i takes effect at slot i + α. Commands continue during the change.',
  },
  {
    value: 'stop-the-world',
    label: 'Stop the world',
    description: 'The leader holds back new commands until the change is in effect.',
  },
];

/** The form is keyed by the member list, so the selection resets when the membership changes. */
export function MembershipControls() {
  const frame = useRunState((s) => s.frame);
  return frame === null ? null : <MembershipForm key={frame.members.join()} frame={frame} />;
}

function MembershipForm({ frame }: { readonly frame: Frame }) {
  const lock = useLockReason('membership');
  const [edited, setEdited] = useState<readonly NodeId[] | null>(null);
  const [policy, setPolicy] = useState(DEFAULT_MEMBERSHIP_POLICY);
  const current = frame.members;
  const selected = (edited ?? current).filter((m) => frame.nodes.some((n) => n.id === m));
  const error = validateMemberChange(selected, frame);
  const change = describePendingMemberChange(frame);
  const toggle = (id: NodeId, on: boolean): void =>
    setEdited([...selected.filter((m) => m !== id), ...(on ? [id] : [])].sort((a, b) => a - b));
  return (
    <Section title="Members" note={APPLIES_IMMEDIATELY_HINT}>
      <ul className="controls-members" aria-label="Members of the new configuration">
        {frame.nodes.map((n) => (
          <li key={n.id} data-node={n.id}>
            <label title={lock}>
              <input
                type="checkbox"
                checked={selected.includes(n.id)}
                disabled={lock !== undefined}
                onChange={(e) => toggle(n.id, e.currentTarget.checked)}
              />
              <b>{formatAddress(n.id)}</b>
              <span>{describeMember(n, frame)}</span>
            </label>
          </li>
        ))}
      </ul>
      <LostMembers frame={frame} policy={policy} />
      {protocolHelpOf(frame.config).membershipChanges !== null ? (
        <p className="kit-sentence">{protocolHelpOf(frame.config).membershipChanges}</p>
      ) : (
        <Segmented
          label="Reconfiguration method"
          value={policy}
          options={POLICIES}
          needs="membership"
          sentence={POLICIES.find((p) => p.value === policy)!.description}
          onChange={setPolicy}
        />
      )}
      <div className="kit-actions">
        <Button
          size="sm"
          icon={CirclePlus}
          needs="membership"
          disabled={frame.nodes.length >= MAX_TOTAL_NODES}
          tooltip="Adds a learner with an empty disk. To make it a member, select it and press Change members."
          onClick={() => void addNode()}
        >
          Add a node
        </Button>
        <Button
          size="sm"
          variant="primary"
          icon={UserCheck}
          needs="membership"
          disabled={error !== ''}
          onClick={() => void changeMembers(frame, selected, policy)}
        >
          Change members
        </Button>
        {change !== '' && (
          <Button size="sm" variant="quiet" needs="membership" onClick={() => void sendSimInput({ kind: 'cancel-reconfigure' })}>
            Cancel the change
          </Button>
        )}
        {edited !== null && (
          <Button size="sm" variant="quiet" onClick={() => setEdited(null)}>
            Reset selection
          </Button>
        )}
      </div>
      <Status skipInitial className="kit-sentence" data-live={change !== '' || undefined}>
        {change || error || `The members will change from ${formatMemberList(current)} to ${formatMemberList(selected)}.`}
      </Status>
    </Section>
  );
}

/**
 * Rule D8: offers to replace members that lost their disks. Without its promises and votes, a node must not vote under its old identity.
 */
function LostMembers({ frame, policy }: { readonly frame: Frame; readonly policy: MembershipPolicy }) {
  const t = termsOf(frame.config);
  const changing = describePendingMemberChange(frame) !== '';
  const replace = (id: NodeId): NodeId[] => [...frame.members.filter((m) => m !== id), nextNodeId(frame)];
  return findMembersWithLostDisks(frame).map((id) => (
    <div key={id} className="kit-stack controls-lost">
      <p>
        {formatAddress(id)} {protocolHelpOf(frame.config).lostDisk}, so it cannot participate (rule {t.rules.lostDisk}).{' '}
        {changing
          ? 'A membership change is in progress.'
          : `It can rejoin as ${nodeName(nextNodeId(frame))} and copy the log from the other nodes.`}
      </p>
      <Button
        size="sm"
        icon={Replace}
        needs="membership"
        disabled={validateMemberChange(replace(id), frame) !== ''}
        onClick={() => void changeMembers(frame, replace(id), policy)}
      >
        Rejoin {formatAddress(id)} under a new identity
      </Button>
    </div>
  ));
}

/** Examples: `member, leads`, `learner: has applied 12 of 40 slots`, `removed`. */
export function describeMember(n: NodeViewModel, frame: MembershipFrame): string {
  if (n.status === 'damaged') return n.disk.full === true ? 'stopped: disk full' : 'stopped: disk damaged or lost';
  const down = n.status === 'up' ? '' : `, ${n.status}`;
  if (frame.members.includes(n.id)) return `member${n.id === frame.leader?.node ? ', leader' : ''}${down}`;
  if (n.membership === 'removed' || n.membership === 'proposer' || n.membership === 'idle') return `${n.membership}${down}`;
  if (n.membership === 'member')
    return n.unaware === true ? `removed but not yet informed${down}` : `member once the new configuration takes effect${down}`;
  const { commitIndex } = frame.log;
  return `learner: has applied ${Math.min(n.appliedIndex, commitIndex)} of ${commitIndex} ${termsOf(n).entry.plural}${down}`;
}

/**
 * Returns the members whose disks cannot be trusted, which must not vote again (rule D8). Full disks are excluded because they can be
 * freed.
 */
export const findMembersWithLostDisks = (frame: MembershipFrame): readonly NodeId[] =>
  frame.nodes.filter((n) => n.status === 'damaged' && n.disk.full !== true && frame.members.includes(n.id)).map((n) => n.id);

const formatMemberList = (members: readonly NodeId[]): string => members.map(formatAddress).join(' ');

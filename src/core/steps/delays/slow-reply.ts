// Says why the reply that completes a quorum has come late.
import { isQuorum, type Round, type Tally } from '../../claims/parts.ts';
import { linkDelay } from '../../sim/cluster/regions.ts';
import type { AnyInFlightMessage } from '../../sim/index.ts';
import { claim, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import { findHandledRequests } from './waits.ts';

/** A wait is notable above this multiple of the usual time. Jitter, or an fsync that is already running, can double an ordinary wait. */
const SLOW_FACTOR = 3;

/** A wait for fsync is notable only if another disk is much faster, and if it is longer than one trip across the network. */
function claimAwaitedSync(c: StepContext, round: Round, reply: AnyInFlightMessage): Claims {
  const { config, nodes } = c.world;
  const wait = c.memory.syncWaitOf(reply);
  if (wait === undefined || wait.until === null) return [];
  const micros = wait.until - wait.from;
  const fastest = Math.min(...nodes.map(({ id }) => config.nodeSyncMicros[id - 1] ?? config.syncMicros));
  const isSlow = micros > SLOW_FACTOR * fastest && micros > config.delayMicros;
  return isSlow && c.memory.takeTopic({ kind: 'awaited-fsync', node: reply.from })
    ? [claim(c, 'awaited-fsync', { ...round, reply: toMessageRef(reply), micros }, [wait.event, c.record.number])]
    : [];
}

function claimAwaitedMessage(c: StepContext, round: Round, reply: AnyInFlightMessage): Claims {
  if (reply.from === reply.to) return [];
  const request = findHandledRequests(c, round, reply.from).find(({ fate, event }) => fate === 'handled' && event <= reply.sentBy);
  const travelMicros = (flight: AnyInFlightMessage): number => flight.arrivesAt - flight.sentAt;
  const slowest = request !== undefined && travelMicros(request.flight) > travelMicros(reply) ? request.flight : reply;
  const micros = travelMicros(slowest);
  const isSlow = micros > SLOW_FACTOR * linkDelay(c.world.config, slowest.from, slowest.to);
  return isSlow && c.memory.takeTopic({ kind: 'awaited-message', node: reply.from })
    ? [claim(c, 'awaited-message', { ...round, message: toMessageRef(slowest), micros })]
    : [];
}

/** Call when the acting node has the quorum `tally` for the round. */
export function claimSlowReply(c: StepContext, round: Round, { nodes, electorates }: Tally): Claims {
  const { happening } = c.record;
  if (happening.kind !== 'deliver' || c.protocol.messageRoleIn(round, happening.flight.message) !== 'reply') return [];
  const reply = happening.flight;
  if (isQuorum({ nodes: nodes.filter((node) => node !== reply.from), electorates })) return [];
  const sync = claimAwaitedSync(c, round, reply);
  return sync.length > 0 ? sync : claimAwaitedMessage(c, round, reply);
}

// Checks the parts of a write's latency during a failover.
import { USER_CLIENT_ID } from '../../../src/base/units.ts';
import { ensure, ensureEqual } from './ensure.ts';
import { hasRole } from './nodes.ts';
import type { Checks } from './scene.ts';

export const FAILOVER_CHECK: Checks<'failover-cost'> = {
  'failover-cost'(claim, scene) {
    const { run } = scene;
    const { leader, electionMicros, timerMicros, restMicros } = claim;
    const command = scene.command(claim);
    const { answer, requests, timeouts } = command;
    ensure(claim.client === USER_CLIENT_ID && answer !== null && scene.isAnswered(command), 'the user has no reply');
    ensureEqual(leader, answer.reply.from, 'leader');
    const timeOf = (event: number): number => run.events[event]!.at;
    const start = requests[0]!.sentIn;
    ensureEqual(electionMicros + timerMicros + restMicros, timeOf(answer.event) - timeOf(start), 'sum of the parts');

    const election = run.events
      .slice(start, answer.reply.sentIn + 1)
      .findLast(({ before, after }) => !hasRole(before[leader - 1], 'leader') && hasRole(after[leader - 1], 'leader'));
    ensure(election !== undefined, 'the node was not elected while the command waited');
    ensureEqual(electionMicros, election.at - timeOf(start), 'time until the election');

    const redirects = run
      .link(leader, claim.client)
      .filter(({ message, sentIn }) => message.type === 'Redirect' && run.command(message) === command && sentIn < answer.reply.sentIn);
    const [successful] = requests
      .filter(({ to, handledIn }) => to === leader && handledIn !== null && handledIn > (redirects.at(-1)?.sentIn ?? -1))
      .toSorted((a, b) => a.handledIn! - b.handledIn!);
    ensure(successful !== undefined, 'the leader has kept no request');
    ensure(
      timeouts.some((event) => event <= successful.sentIn),
      'no timeout precedes the successful request',
    );
    const isBetween = (event: number): boolean => timeOf(event) > election.at && event <= successful.sentIn;
    const timers = [...new Set(requests.map(({ sentIn }) => sentIn))].filter(
      (event) => isBetween(event) && run.events[event]!.happening.kind === 'client',
    );
    const lastTimer = timers.at(-1);
    ensureEqual(timerMicros, timeOf(lastTimer ?? election.number) - election.at, 'time until the last timer');
    ensureEqual(claim.timeouts, timeouts.filter(isBetween).length, 'timeouts');
    ensureEqual(claim.endsWithPause, lastTimer !== undefined && !timeouts.includes(lastTimer), 'pause');
    ensureEqual(claim.events, [start, election.number, ...timers, answer.event], 'events');

    const earlier = [...run.commands.values()]
      .filter((other) => other.client === USER_CLIENT_ID && other.answer !== null && other.answer.event < start)
      .toSorted((a, b) => a.answer!.event - b.answer!.event)
      .at(-1);
    const earlierMicros = earlier === undefined ? null : timeOf(earlier.answer!.event) - timeOf(earlier.requests[0]!.sentIn);
    ensureEqual(claim.earlierMicros, earlierMicros, 'latency of the command before');
  },
};

// Steps of a membership change or a leadership transfer. Each protocol maps its own stages to these.
import { formatMembers } from '../../base/format.ts';
import type { NodeId } from '../../base/units.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import type { AnyWorld } from '../sim/world.ts';
import { splitSentences, makeRule, ranIf, stepFromNarration } from './protocol-steps.ts';
import type { StepContent } from '../view/board/step.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { pluralize } from '../../base/format.ts';

type Event = { readonly record: AnyEventRecord; readonly world: AnyWorld };

export type MembershipStage = 'asked' | 'caught-up' | 'holding' | 'decided' | 'promises' | 'removed' | 'abandoned';
export type TransferStage = 'asked' | 'sent' | 'abandoned';

export function describeMembershipStep(event: Event, stage: MembershipStage, members: readonly NodeId[]): StepContent {
  const node = `n${event.record.actor}`;
  const set = formatMembers(members);
  const titles: Readonly<Record<MembershipStage, readonly [label: string, headline: string]>> = {
    asked: ['Reconfigure', `${node} is asked to change the members to ${formatNodeNames(members)}.`],
    'caught-up': ['Caught up', 'The new members are ready.'],
    holding: ['Hold', `${node} holds back commands until the change is in effect.`],
    decided: ['New members', `The new members are ${formatNodeNames(members)}.`],
    promises: ['New quorum', `A quorum of the new members supports ${node}.`],
    removed: ['Removed', `${node} is no longer a member.`],
    abandoned: ['No change', 'The members stay as they are.'],
  };
  const [label, headline] = titles[stage];
  const step = stepFromNarration(event, { kind: 'membership', label, headline });
  const rule = makeRule(
    step.rule.codes,
    ranIf(stage === 'asked' || stage === 'abandoned', 'to change the members, one change at a time:', set),
    ranIf(stage === 'caught-up', '  let new nodes catch up, without a vote'),
    ranIf(stage === 'holding', '  propose the new members as a log entry'),
    ranIf(stage === 'decided' || stage === 'promises', '  from the point that the entry sets, count quorums of the new members', set),
    ranIf(stage === 'removed', '  a removed node stops taking part', node),
  );
  // The event's description of a request begins by repeating the headline.
  const sentences = step.sentences.slice(stage === 'asked' ? 1 : 0);
  const consequence = `The change is decided. Once it takes effect, every quorum is counted among these ${pluralize(members.length, 'node')}.`;
  return { ...step, sentences: stage === 'decided' ? splitSentences(consequence) : sentences, rule };
}

export function describeTransferStep(event: Event, stage: TransferStage, to: NodeId): StepContent {
  const node = `n${event.record.actor}`;
  const headlines: Readonly<Record<TransferStage, string>> = {
    asked: `${node} starts to transfer the leadership to n${to}.`,
    sent: `${node} tells n${to} to start an election.`,
    abandoned: `The transfer to n${to} does not happen.`,
  };
  const step = stepFromNarration(event, {
    kind: 'transfer',
    label: stage === 'abandoned' ? 'No transfer' : 'Transfer',
    headline: headlines[stage],
  });
  const rule = makeRule(
    step.rule.codes,
    ranIf(stage === 'asked', 'to transfer the leadership: bring the successor up to date', `n${to}`),
    ranIf(stage === 'sent', '  when it is: tell it to start an election', `n${to}`),
    ranIf(stage === 'abandoned', '  if that is impossible or too slow: give up'),
  );
  return { ...step, rule };
}

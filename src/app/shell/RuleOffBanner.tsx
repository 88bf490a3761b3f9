// The line that says which rules are off. At the end of the run, it offers the comparison with the rules on.
import { Hammer } from 'lucide-react';
import { repliesBeforeSync } from '../../core/sim/config/config.ts';
import { describeUnsafeQuorums } from '../../core/sim/config/quorums.ts';
import { describeRuleSwitch, describeSwitchBug } from '../../core/sim/config/switches.ts';
import { isRunPlayedOut } from '../../core/view/played-out.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { assignedBookmark } from '../../ui/state/lecture/bookmark-queries.ts';
import { useIsHiddenByQuestion } from '../../ui/state/lecture/open-question.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { Banner } from './Banner.tsx';

const EARLY_REPLY_BUGS = {
  early: 'Nodes reply before their writes are on disk.',
  background: 'Nodes reply immediately and fsync periodically.',
};

export function RuleOffBanner() {
  const config = useRunState((s) => s.frame?.config);
  const showsBoard = useUiState((c) => c.view === 'guided' || c.embed);
  const isInLesson = useUiState((c) => c.lesson !== '');
  const isAsking = useIsHiddenByQuestion('checks');
  const isPlayedOut = useRunState(({ frame, run }) => frame !== null && assignedBookmark(run) === undefined && isRunPlayedOut(frame));
  const isViolated = useRunState((s) => s.frame?.violation !== null);
  if (config === undefined) return null;
  const bugs = [
    ...config.switches.map((name) => (showsBoard ? describeSwitchBug : describeRuleSwitch)(config, name)),
    repliesBeforeSync(config) ? EARLY_REPLY_BUGS[config.syncPolicy === 'early' ? 'early' : 'background'] : null,
    describeUnsafeQuorums(config),
  ].filter((bug) => bug !== null);
  if (bugs.length === 0) return <Banner tone="info" icon={Hammer} title="A later step turns a rule off." />;
  const title = bugs.length === 1 ? 'A rule is off' : `${bugs.length} rules are off`;
  return (
    <Banner
      tone="bad"
      icon={Hammer}
      title={`${title}.`}
      shortTitle={title}
      action={isPlayedOut && !isInLesson && !isAsking && 'compareWithRuleOn'}
      isPrimary={isViolated}
      broken
    >
      {bugs.join(' ')}
    </Banner>
  );
}

// Result of a what-if replay: a summary, both clusters on a shared timeline, and the time of each action in both runs.
import { useState } from 'react';
import { formatTime, type Terms } from '../../../../base/index.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import type { ConfigFieldName } from '../../../../core/sim/types.ts';
import { describeLeadership } from '../../../../core/view/describe-cluster.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { clusterSizeCategory, useLayoutMode } from '../../../../ui/kit/layout-mode.ts';
import { TableHead, TextList } from '../../../../ui/kit/Lists.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { TrafficBoard } from '../../../../ui/panels/cluster/TrafficBoard.tsx';
import { formatFieldValue, formatRuleName, nameBugs } from '../../../../ui/panels/controls/field-values.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { WhatIfViewModel } from '../job/what-if.ts';
import { dualFrameSources, useDualPlayback } from '../state/dual-playback.ts';
import { useWhatIf } from '../state/what-if.ts';
import { ComparisonTimeline } from './ComparisonTimeline.tsx';
import { DEFAULT_PROTOCOL } from '../../../../core/sim/protocol/protocol-registry.ts';
import { describeRuleSwitch } from '../../../../core/sim/config/switches.ts';

export function WhatIfComparison({ result, change }: { readonly result: WhatIfViewModel; readonly change: ConfigChange }) {
  const protocol = useRunState((s) => s.frame?.config.protocol ?? DEFAULT_PROTOCOL);
  const texts = [termsOf({ protocol }), termsOf({ protocol: change.protocol ?? protocol })] as const;
  const thisRun = change.protocol === undefined ? 'This run' : `This run: ${texts[0].title}`;
  const [first, ...rest] = result.verdict;
  return (
    <>
      <Status as="div" className="kit-stack-tight what-if-verdict">
        <p className="what-if-lead">{first}</p>
        {rest.length > 0 && <TextList items={rest} />}
      </Status>
      <SideBySideClusters names={[thisRun, `What if: ${describeChange(change, texts[1])}`]} />
      {change.switches?.map((name) => (
        <p key={name} className="kit-sentence">
          {formatRuleName(name)}: {describeRuleSwitch(change.protocol ?? protocol, name)}
        </p>
      ))}
      <ComparisonTimeline result={result} texts={texts} />
      {result.seedTable !== null && <SeedResults table={result.seedTable} />}
      {result.caveats.length > 0 && (
        <details className="what-if-done">
          <summary>Implementation differences that can affect the result</summary>
          <TextList className="kit-stack-tight" items={result.caveats} />
        </details>
      )}
      <ActionTimesTable result={result} />
    </>
  );
}

/** Formats a change, as in `sync latency 20 ms, window 1`. */
function describeChange(change: ConfigChange, t: Terms): string {
  return (Object.entries(change) as [keyof ConfigChange, unknown][])
    .map(([name, value]) => {
      if (name === 'switches') return change.switches!.length === 0 ? 'every rule is on' : `with ${nameBugs(change.switches!)}`;
      if (name === 'protocol') return termsOf({ protocol: change.protocol }).title;
      if (name === 'nodeSyncMicros') return 'different fsync latencies';
      return `${configFieldLabel(name, t).toLowerCase()} ${formatFieldValue(name as ConfigFieldName, value as string)}`;
    })
    .join(', ');
}

function SeedResults({ table: { title, rows, method } }: { readonly table: NonNullable<WhatIfViewModel['seedTable']> }) {
  return (
    <details className="what-if-done">
      <summary>{title}</summary>
      <table>
        <TableHead columns={['Metric', 'Without the change', 'With the change', 'Result']} />
        <tbody>
          {rows.map(([metric, ...cells]) => (
            <tr key={metric}>
              <th scope="row">{metric}</th>
              {cells.map((cell, i) => (
                <td key={i}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="kit-sentence">{method}</p>
    </details>
  );
}

function ActionTimesTable({ result }: { readonly result: WhatIfViewModel }) {
  const actions = useWhatIf((s) => s.actions) ?? [];
  if (actions.length === 0) return null;
  return (
    <details className="what-if-done">
      <summary>Actions and their times in each run</summary>
      <table>
        <TableHead columns={['Action', 'This run', 'The other run']} />
        <tbody>
          {actions.map((action, i) => (
            <tr key={i}>
              <th scope="row">{action.description}</th>
              <TimeCell outcome={action.at} />
              <TimeCell outcome={result.actions[i]} />
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

const TimeCell = ({ outcome }: { readonly outcome: WhatIfViewModel['actions'][number] | undefined }) =>
  typeof outcome === 'number' ? <td className="mono">{formatTime(outcome)} ms</td> : <td>{outcome ?? 'Not reached'}</td>;

// Shows two cluster diagrams or logs side by side, or one at a time on phones, at the same virtual time. Protocol-independent.
type Side = 0 | 1;
const RUN_NAMES = { '0': 'This run', '1': 'The other run' };

function SideBySideClusters({ names }: { readonly names: readonly [string, string] }) {
  const phone = useLayoutMode() === 'phone';
  const frames = useDualPlayback((s) => s.frames);
  const playing = useDualPlayback((s) => s.playing);
  const speed = useDualPlayback((s) => s.speed);
  const nodes = Math.max(...frames.map((f) => f?.nodes.length ?? 0));
  const [shown, setShown] = useState<Side>(1);
  const [showsLog, setShowsLog] = useState(false);
  const sides: readonly Side[] = phone ? [shown] : [0, 1];
  const logToggle = (
    <Button size="sm" variant="quiet" onClick={() => setShowsLog(!showsLog)}>
      {showsLog ? 'Show clusters' : 'Show logs'}
    </Button>
  );
  return (
    <>
      {phone && (
        <div className="two-clusters-choices">
          <Segmented label="Run to show" bare value={`${shown}`} options={RUN_NAMES} onChange={(side) => setShown(side === '0' ? 0 : 1)} />
          {logToggle}
        </div>
      )}
      <div className="two-clusters" data-nodes={clusterSizeCategory(nodes)}>
        {sides.map((side) => (
          <section key={side} className="two-clusters-one" aria-label={names[side]}>
            <header>
              <h3>{names[side]}</h3>
              {frames[side] !== null && <span>{describeLeadership(frames[side])}</span>}
              {!phone && logToggle}
            </header>
            {frames[side] !== null && (
              <TrafficBoard
                frame={frames[side]}
                {...{ playing, speed }}
                source={dualFrameSources[side]}
                view={showsLog ? 'log' : 'cluster'}
              />
            )}
          </section>
        ))}
      </div>
    </>
  );
}

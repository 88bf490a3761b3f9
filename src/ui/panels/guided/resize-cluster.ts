// Changes the number of nodes, by a membership change or in a new cluster with the open run's settings.
import { RotateCcw } from 'lucide-react';
import { formatWordList, pluralize } from '../../../base/index.ts';
import { toCurrentEngine } from '../../../core/sim/config/switches.ts';
import { CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';
import { startPlayback } from '../../state/playback/playback.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { showNotice } from '../../state/page/notices.ts';
import { replaceRun } from '../../state/runs/open-run.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { restartStory } from '../../state/controls/scripts.ts';
import { modeOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { MAX_INITIAL_NODES } from '../../../core/sim/config/node-limits.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { MenuAction } from '../../kit/Menu.tsx';
import { joinAction, removeAction, suggestMemberToRemove } from '../cluster/member-changes.ts';
import { formatRunTitleFromConfig } from '../../../core/scenario/default-title.ts';

export type ResizeDirection = 1 | -1;

/** Learners and removed nodes are not counted, because no quorum includes them. */
export const countClusterNodes = ({ config, members }: Frame): number =>
  modeOf(config).hasMembershipChanges ? members.length : config.nodes;

/** The membership change comes first, because it keeps the log. */
export function listResizeItems(frame: Frame, direction: ResizeDirection): MenuAction[] {
  const nodes = countClusterNodes(frame) + direction;
  const { singular, plural } = termsOf(frame.config).member;
  const isTooLarge = nodes > MAX_INITIAL_NODES;
  return [
    direction === 1 ? joinAction(frame) : removeAction(frame, suggestMemberToRemove(frame)),
    {
      label: `Start again with ${pluralize(nodes, singular)}`,
      sentence: isTooLarge ? `A new cluster has at most ${MAX_INITIAL_NODES} ${plural}.` : 'A new cluster starts with empty logs.',
      icon: RotateCcw,
      needs: 'editing',
      disabled: isTooLarge,
      run: () => openResizedCluster(nodes),
    },
  ];
}

/** Settings that are chosen for one cluster size. Quorums that intersect among three nodes may not among five. */
const SIZE_DEPENDENT_FIELDS = ['quorum1', 'quorum2', 'witnesses', 'preferredLeader'] as const;

const resizeConfig = (config: WorldConfig, nodes: number): WorldConfig => ({
  ...toCurrentEngine(config),
  ...Object.fromEntries(SIZE_DEPENDENT_FIELDS.map((name) => [name, CONFIG_FIELDS[name].initial])),
  nodes,
  nodeSyncMicros: config.nodeSyncMicros.slice(0, modeOf(config).hasProposers ? Math.min(nodes, config.nodes) : nodes),
});

async function openCluster(config: WorldConfig, shouldPlay: boolean): Promise<boolean> {
  const title = formatRunTitleFromConfig(config);
  const opened = await replaceRun('The new cluster', () => engine.request('open-config', { title, config, electsLeader: true }), {
    generates: 'inherited',
  });
  if (opened.ok && shouldPlay) await startPlayback();
  return opened.ok;
}

export async function openResizedCluster(nodes: number): Promise<void> {
  const { frame, run, playing } = useRunState.getState();
  if (frame === null || run === null || nodes === countClusterNodes(frame)) return;
  const config = resizeConfig(frame.config, nodes);
  // The story would start again without the load.
  const hasLoad = modeOf(config).hasClients && config.clients > 0;
  const isStory = !hasLoad && (run.isStory || frame.board?.story !== undefined);
  if (!(await (isStory ? restartStory(nodes) : openCluster(config, playing)))) return;
  const reset = SIZE_DEPENDENT_FIELDS.filter((name) => config[name] !== frame.config[name]).map((name) => `“${CONFIG_FIELDS[name].label}”`);
  const settings =
    reset.length === 0
      ? `It starts with empty ${modeOf(config).hasLog ? 'logs' : 'disks'}.`
      : `Reset to the default: ${formatWordList(reset)}.`;
  const { withUndo } = await import('../../state/runs/empty-runs.ts');
  showNotice(
    withUndo(run, {
      id: 'resized',
      title: `New cluster of ${pluralize(nodes, termsOf(config).member.singular)}${reset.length === 0 ? '' : `, with ${pluralize(reset.length, 'setting')} reset`}`,
      text: settings,
    }),
  );
}

// Collects everything that the command palette can find.
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/worlds.ts';
import type { Searchable } from '../../../core/text-search/rank-matches.ts';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { toSearchableScenario } from '../../../ui/panels/start/find-worlds.ts';
import { openScenarioPaused } from '../../../ui/state/actions.ts';
import { resolveAppCommandText, runCommand } from '../../../ui/state/commands.ts';
import { featureRegistry, type CommandId } from '../../../ui/state/feature-registry.ts';
import { currentProtocolTexts } from '../../../ui/state/protocol-texts.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { openDrawer } from '../../../ui/state/ui-state.ts';
import { LESSONS } from '../../lessons/model/index.ts';
import { LESSON_TEXTS } from '../../lessons/model/texts.ts';
import { resumeLesson } from '../../lessons/state/player.ts';

export interface PaletteEntry extends Searchable {
  /** Unique among the entries of one kind. */
  readonly id: string;
  readonly kind: 'Command' | 'Panel' | 'Setting' | 'Scenario' | 'Lesson' | 'Glossary' | 'Guide';
  /** The command whose keyboard shortcut the entry shows. */
  readonly command?: CommandId;
  readonly disabled?: boolean;
  readonly run: () => void;
}

/** Commands that only make sense as key presses. */
const KEYBOARD_ONLY_COMMANDS: readonly CommandId[] = ['palette', 'clear', 'panels'];

/** Lists the entries for the open run. Among equally good matches, earlier entries rank first. */
export const listPaletteEntries = (): readonly PaletteEntry[] => [
  ...listDrawerEntries(),
  ...listCommandEntries(),
  ...listScenarioEntries(),
  ...listLessonEntries(),
];

function listCommandEntries(): readonly PaletteEntry[] {
  const texts = currentProtocolTexts();
  return [...featureRegistry.commands]
    .filter(([id, { shortcut }]) => !KEYBOARD_ONLY_COMMANDS.includes(id) && shortcut?.key.endsWith('1-9') !== true)
    .map(([id, { label, tooltip = '', shortcut, isEnabled }]) => ({
      id,
      kind: 'Command',
      title: resolveAppCommandText(shortcut?.description ?? label, texts),
      keywords: label,
      description: resolveAppCommandText(tooltip, texts),
      command: id,
      disabled: isEnabled?.(useRunState.getState()) === false,
      run: () => runCommand(id),
    }));
}

const listDrawerEntries = (): readonly PaletteEntry[] =>
  [...featureRegistry.drawers].map(([id, { title }]) => ({ id, kind: 'Panel', title, run: () => openDrawer(id) }));

const listScenarioEntries = (): readonly PaletteEntry[] =>
  BUILT_IN_SCENARIOS.map((scenario) => ({
    ...toSearchableScenario(scenario),
    id: scenario.id,
    kind: 'Scenario',
    run: () => void openScenarioPaused(scenario.title, scenario.text).then(({ ok }) => ok && closeDrawerOnPhone()),
  }));

const listLessonEntries = (): readonly PaletteEntry[] =>
  LESSONS.map((lesson) => ({
    id: lesson.id,
    kind: 'Lesson',
    title: lesson.title,
    keywords: lesson.id,
    description: lesson.about,
    details: LESSON_TEXTS[lesson.id] ?? '',
    run: () => void resumeLesson(lesson),
  }));

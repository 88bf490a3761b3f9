// Collects everything that the command palette can find.
import { once, withNotation } from '../../base/index.ts';
import { glossaryEntries } from '../../protocols/glossary.ts';
import { START_IDEAS } from '../../core/scenario/start-ideas.ts';
import { closeDrawerOnPhone } from '../../ui/kit/layout-mode.ts';
import { SEARCHED_ENTRIES, toSearchDocument } from '../../ui/panels/start/find-scenarios.ts';
import {
  getCommand,
  listMenuSections,
  resolveAppCommandText,
  runCommand,
  TASK_MENUS,
  isCommandOffered,
} from '../../ui/state/controls/commands.ts';
import { featureRegistry, type CommandId } from '../../ui/state/feature-registry.ts';
import { findLockReason } from '../../ui/state/controls/locks.ts';
import { openBuiltInScenario } from '../../ui/state/runs/open-run.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { PATH_ITEMS } from '../../addons/classroom/learn/model/learning-path.ts';
import { openPathItem } from '../../addons/classroom/learn/state/path-progress.ts';
import { resumeLesson } from '../../addons/classroom/lessons/state/player.ts';
import { GLOSSARY_PAGE_ID, glossaryHeading, guidePages } from '../../features/user-guide/model/guide-pages.ts';
import { openUserGuide } from '../../features/user-guide/state/guide-location.ts';
import { configFieldLabel } from '../../core/narration/describe-input.ts';
import { CONFIG_FIELDS, describeRuleSwitch, REGION_SETTINGS_HEADING, ruleSwitchesOf, type ConfigFieldName } from '../../core/sim/index.ts';
import { protocolUsesSetting } from '../../core/sim/protocol/protocol-catalog.ts';
import { describeSetting, formatRuleName } from '../../ui/panels/controls/field-values.ts';
import { revealSetting } from '../../ui/kit/focus.ts';
import type { Searchable } from '../../core/text-search/search-index.ts';
import { currentMode, currentTerms } from '../../ui/state/engine/run-mode.ts';
import type { Course, CourseMedia } from '../../addons/classroom/learn/model/course.ts';
import { listAuthoredEntries } from './authored-entries.ts';
import { listLessonPassages, type PalettePassage } from './lesson-passages.ts';

export interface PaletteEntry extends Searchable {
  /** Unique among the entries of one kind. */
  readonly id: string;
  readonly kind:
    | 'Command'
    | 'Setting'
    | 'Scenario'
    | 'Lesson'
    | 'Exercise'
    | 'Assignment'
    | 'Glossary'
    | 'Guide'
    | 'Lecture'
    | CourseMedia['kind'];
  /** Whether a teacher or the user wrote the text. */
  readonly isAuthored?: boolean;
  /** The command whose keyboard shortcut the entry shows. */
  readonly command?: CommandId;
  /** The page that contains a section of the guide. */
  readonly location?: string;
  readonly passages?: readonly PalettePassage[];
  readonly disabled?: boolean;
  readonly run: () => void;
}

/** Commands that only make sense as key presses. */
const KEYBOARD_ONLY_COMMANDS: readonly CommandId[] = ['palette', 'clear', 'panels'];

/** Lists the entries for the open run. Among entries with the same title, earlier ones rank first. */
export const listPaletteEntries = (course: Course | null = null): readonly PaletteEntry[] => [
  ...listCommandEntries(),
  ...listAuthoredEntries(course),
  ...listSettingEntries(),
  ...listScenarioEntries(),
  ...listPathEntries(),
  ...listGuideEntries(),
];

/** Lists the commands of the task menus first, in menu order. Every drawer has a command. */
function listCommandEntries(): readonly PaletteEntry[] {
  const terms = currentTerms();
  const state = useRunState.getState();
  const inMenus = TASK_MENUS.flatMap((name) => listMenuSections(name).flat());
  return [...new Set([...inMenus, ...featureRegistry.commands.keys()])]
    .filter((id) => isCommandOffered(id))
    .map((id) => [id, getCommand(id)] as const)
    .filter(([id, { shortcut }]) => !KEYBOARD_ONLY_COMMANDS.includes(id) && shortcut?.key.endsWith('1-9') !== true)
    .map(([id, { label, tooltip = '', keywords = '', shortcut, menu, needs, isEnabled }]) => ({
      id,
      kind: 'Command',
      title: menu === undefined ? resolveAppCommandText(shortcut?.description ?? label, terms) : label,
      keywords: `${label} ${menu?.name ?? ''} ${keywords}`,
      aliases: listIdeaAliases(id),
      description: findLockReason(state, needs) ?? resolveAppCommandText(tooltip, terms),
      command: id,
      disabled: isEnabled?.(state) === false || findLockReason(state, needs) !== undefined,
      run: () => runCommand(id),
    }));
}

const listIdeaAliases = (id: CommandId): readonly string[] =>
  START_IDEAS.find((idea) => 'command' in idea && idea.command === id)?.aliases ?? [];

/** An idea that runs a command is listed as that command. */
const listScenarioEntries = (): readonly PaletteEntry[] =>
  SEARCHED_ENTRIES.filter((entry) => 'scenario' in entry).map((entry) => ({
    ...toSearchDocument(entry),
    id: entry.id,
    kind: 'Scenario',
    run: () => void openBuiltInScenario(entry.scenario).then(({ ok }) => ok && closeDrawerOnPhone()),
  }));

/** Build Paxos is listed as a command. */
const listPathEntries = (): readonly PaletteEntry[] =>
  PATH_ITEMS.filter((item) => item.kind !== 'Ladder').map((item) => ({
    id: item.id,
    kind: item.kind,
    title: item.title,
    keywords: item.id,
    description: item.description,
    passages: item.kind === 'Lesson' ? listLessonPassages(item.lesson) : [],
    run: () => void (item.kind === 'Lesson' ? resumeLesson(item.lesson) : openPathItem(item)),
  }));

/** Lists each glossary term and each section of the user guide. */
const listGuideEntries = once((): readonly PaletteEntry[] => {
  const termByHeading = new Map(withNotation({}, glossaryEntries).map((entry) => [glossaryHeading(entry), entry.term]));
  return guidePages().flatMap((page) =>
    page.sections.map(({ heading, anchor, paragraphs, level }): PaletteEntry => {
      const id = `${page.id}/${anchor}`;
      const text = paragraphs.join('\n');
      const section = { id, title: heading, run: (): void => openUserGuide(id) };
      if (level === 1) return { ...section, kind: 'Guide', details: text };
      if (page.id === GLOSSARY_PAGE_ID) return { ...section, kind: 'Glossary', name: termByHeading.get(heading)!, description: text };
      return { ...section, kind: 'Guide', location: page.title, keywords: page.title, details: text };
    }),
  );
});

// Palette entries for the settings. Choosing one opens its drawer and focuses its control.

/** Lists the settings and safety rules that the open run's protocol and engine support. */
function listSettingEntries(): readonly PaletteEntry[] {
  const { config, terms, hasProtocolChoice } = currentMode();
  const fields = (Object.keys(CONFIG_FIELDS) as ConfigFieldName[])
    .filter((name) => protocolUsesSetting(config, name))
    .filter((name) => hasProtocolChoice || name !== 'protocol')
    .map((name): PaletteEntry => {
      const { group, part = '', option = '' } = CONFIG_FIELDS[name];
      return {
        id: name,
        kind: 'Setting',
        title: configFieldLabel(name, terms),
        keywords: `${option} ${group} ${part}`,
        description: describeSetting(name, config),
        run: () => revealSetting(group, controlOf(name)),
      };
    });
  const rules = ruleSwitchesOf(config).map((name): PaletteEntry => ({
    id: `rule-${name}`,
    kind: 'Setting',
    title: `Break a rule: ${formatRuleName(name)}`,
    description: describeRuleSwitch(config, name),
    run: () => revealSetting('break-rule', name),
  }));
  return [...fields, ...rules];
}

/** The region settings share one editor, and a setting that the current load model ignores is hidden. */
function controlOf(name: ConfigFieldName): ConfigFieldName {
  if (CONFIG_FIELDS[name].part === REGION_SETTINGS_HEADING) return 'regions';
  const hiddenField = useRunState.getState().frame?.config.load === 'open' ? 'thinkMicros' : 'openPerSecond';
  return name === hiddenField ? 'load' : name;
}

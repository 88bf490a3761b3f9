// The size of the header's menus, and the menu paths that the docs and the built-in texts name.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { getCommand, listMenuSections, TASK_MENUS, type MenuName } from '../ui/state/controls/commands.ts';
import { featureRegistry } from '../ui/state/feature-registry.ts';
import { EXPORT_ENTRIES } from '../features/export/ui/export-formats.ts';
import './features.ts';
import { listDrawerTabs } from '../ui/panels/drawer/drawer-groups.ts';

const labelsOf = (menu: MenuName): readonly string[] =>
  listMenuSections(menu)
    .flat()
    .map((id) => getCommand(id).label.replace('…', ''));

it('has at most 18 entries in the task menus', () => {
  expect(TASK_MENUS.flatMap(labelsOf).length).toBeLessThanOrEqual(18);
});

it('sorts the entries of all features into sections', () => {
  expect(listMenuSections('Scenarios')).toEqual([
    ['worlds', 'votes', 'newRun'],
    ['runs', 'open'],
  ]);
  expect(listMenuSections('Compare')).toEqual([['whatIf', 'measure', 'branches', 'compare', 'durabilityTable']]);
  expect(listMenuSections('Present')).toEqual([['lecture', 'lectureOnOneScreen']]);
  expect(listMenuSections('Homework')).toEqual([['makeAssignment', 'grade', 'handouts']]);
});

const helpDrawer = readFileSync('src/app/shell/HelpDrawer.tsx', 'utf8');
const ENTRIES: ReadonlyMap<string, readonly string[]> = new Map([
  ...([...TASK_MENUS, 'Present', 'Homework'] as const).map((menu) => [menu, labelsOf(menu)] as const),
  [
    'Experiment',
    listDrawerTabs('cluster')
      .map((name) => featureRegistry.drawers.get(name)!)
      .map(({ tabLabel, title }) => tabLabel ?? title),
  ],
  ['Share', ['Copy a link', 'Save as a web page', 'Save as a file', 'More options', ...EXPORT_ENTRIES.map(({ title }) => title)]],
  ['Help', [...helpDrawer.matchAll(/command="(\w+)"/g)].map(([, id]) => getCommand(id as never).label.replace('…', ''))],
]);
/** Includes the menus of earlier releases, which no text may name. */
const MENU = `(${[...ENTRIES.keys(), 'Setup', 'Faults', 'File', 'Analyze'].join('|')})`;

/** Returns the paths such as "Learn > Practice" and the phrases such as "the Teach menu" that lead nowhere. */
function findWrongMenuPaths(source: string): readonly string[] {
  const text = source.replaceAll('**', '').replaceAll('&gt;', '>').replaceAll(/\s+/g, ' ');
  const paths = [...text.matchAll(new RegExp(`\\b${MENU} [>→›] (?=(.{1,40}))`, 'g'))];
  return [
    ...paths.filter(([, menu, rest]) => ENTRIES.get(menu!)?.some((label) => rest!.startsWith(label)) !== true),
    ...[...text.matchAll(new RegExp(`\\b${MENU} menu`, 'g'))].filter(([, menu]) => !ENTRIES.has(menu!)),
  ].map(([start, , rest = '']) => start + rest);
}

it('recognizes a wrong menu path', () => {
  expect(findWrongMenuPaths('**Learn > Practice**, Teach &gt;\n Nothing')).toEqual(['Teach > Nothing']);
  expect(findWrongMenuPaths('the Teach menu, the **Faults** menu, Setup > Disks')).toEqual(['Setup > Disks', 'Faults menu']);
});

it('has every menu path that the docs and the built-in texts name', { tags: ['slow'] }, () => {
  const files = ['docs', 'src']
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
    .filter((file) => /\.(md|txt|tsx?)$/.test(file) && !/\.test\.|testdata|released/.test(file));
  const wrong = ['README.md', ...files].flatMap((file) => findWrongMenuPaths(readFileSync(file, 'utf8')).map((path) => `${file}: ${path}`));
  expect(wrong).toEqual([]);
});

import { afterEach, describe, expect, it, vi } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { listShortcuts, runCommand } from '../ui/state/controls/commands.ts';
import { registerFeatures, featureRegistry } from '../ui/state/feature-registry.ts';
import { PREFERENCES_KEY } from '../ui/state/persistence/preferences.ts';
import { formatShortcutKey, toAriaKeyShortcuts } from '../ui/state/controls/shortcut.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { listDrawerTabs } from '../ui/panels/drawer/drawer-groups.ts';
import './features.ts';

describe('commands', () => {
  it('share no key', () => {
    const keys = listShortcuts().map(({ key }) => key);
    expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
  });

  it('are listed in the order that the manifests ask for', () => {
    const keysOf = (group: string) => listShortcuts().flatMap((s) => (s.group === group ? [formatShortcutKey(s.key)] : []));
    expect(keysOf('Time').join()).toContain('],A,B,J,⇧ J,Page Down,Page Up,Ctrl Z');
    expect(keysOf('Page').join()).toContain('L,⇧ N,W,V,⇧ V,⇧ Q,⇧ W,⇧ R,⇧ 1 – 9,S,⇧ S,⇧ L,O,⇧ O,F,⇧ F,T,F6,?');
  });

  // WAI-ARIA: a space-separated list. Each item has modifiers, then a character, "Space" or a UI Events key value.
  it('have valid aria-keyshortcuts values', () => {
    const valid = /^((Control|Shift)\+)*([^ +]|Space|Arrow(Left|Right)|Page(Up|Down)|Home|End|Escape|F6)$/;
    const items = listShortcuts().flatMap(({ key }) => toAriaKeyShortcuts(key).split(' '));
    expect(items.filter((item) => !valid.test(item))).toEqual([]);
    expect(items).toEqual(expect.arrayContaining(['PageDown', 'Shift+1', 'Shift+9', 'Control+Z', 'Space']));
  });
});

describe('drawers', () => {
  it('are grouped into tabs', () => {
    expect(listDrawerTabs('explore')).toEqual(['checks', 'search', 'explore']);
    expect(listDrawerTabs('disks')).toEqual(['cluster', 'network', 'disks', 'clients', 'break-rule']);
    expect(listDrawerTabs('runs')).toEqual(['runs']);
  });

  it('are each opened by a command, and no two menu entries open the same drawer', () => {
    const commands = [...featureRegistry.commands.values()];
    expect(commands.map(({ drawer }) => drawer)).toEqual(expect.arrayContaining([...featureRegistry.drawers.keys()]));
    const inMenus = commands.flatMap(({ menu, drawer }) => (menu && drawer ? [drawer] : []));
    expect(inMenus).toEqual([...new Set(inMenus)]);
  });

  it('have the keys Shift+1 to Shift+9', () => {
    const opened = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((digit) => {
      runCommand('drawer', digit);
      return useUiState.getState().drawer;
    });
    expect(opened.join()).toBe('lessons,worlds,cluster,network,disks,clients,checks,numbers,notes');
  });

  afterEach(() => void vi.unstubAllGlobals());

  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['explore', 'explore'],
    ['writing', 'writing'],
    ['homework', 'lessons'],
    ['faults', 'cluster'],
    ['network-faults', 'network'],
    ['disk-faults', 'disks'],
    ['unknown', null],
  ])('restore the stored name %s as %s', async (stored, restored) => {
    const preferences = JSON.stringify({ state: { drawer: stored } });
    vi.stubGlobal('localStorage', { getItem: (key: string) => (key === PREFERENCES_KEY ? preferences : null), setItem: vi.fn() });
    vi.resetModules();
    await import('../protocols/register/definitions.ts');
    await import('./features.ts');
    expect((await import('../ui/state/ui-state.ts')).useUiState.getState().drawer).toBe(restored);
  });
});

it('rejects two features that register the same name', () => {
  expect(() => registerFeatures([...featureRegistry.features, { dialogs: { export: () => null } }])).toThrow('export');
});

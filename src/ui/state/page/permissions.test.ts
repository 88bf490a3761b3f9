import { describe, expect, it } from 'vitest';
import { permissionsOf, type PageMode, type PagePermissions } from './permissions.ts';

const ORDINARY_PAGE: PageMode = { lecture: 'off', embed: false, isStandalone: false, isRunStored: true, isRunReadOnly: false };

const listDenied = (mode: Partial<PageMode>): ReadonlySet<string> =>
  new Set(Object.entries(permissionsOf({ ...ORDINARY_PAGE, ...mode })).flatMap(([name, isPermitted]) => (isPermitted ? [] : [name])));

const WHILE_PRESENTING = ['keepsAnswers', 'mayAsk', 'announcesPrivateNotes', 'addsHistory'] as const;
const IN_AUDIENCE_VIEW = [...WHILE_PRESENTING, 'showsPrivateNotes', 'offersEditors'] as const;

const MODES: readonly (readonly [string, Partial<PageMode>, readonly (keyof PagePermissions)[]])[] = [
  ['the ordinary page', {}, []],
  ['an embedded page', { embed: true }, ['keepsCopies', 'keepsAnswers', 'showsAdvice', 'addsHistory', 'offersEditors']],
  ['a saved web page', { isStandalone: true }, ['keepsCopies', 'keepsAnswers', 'storesRuns', 'exportsDocuments']],
  ['the presenter view', { lecture: 'desk' }, WHILE_PRESENTING],
  ['the audience view', { lecture: 'hall' }, IN_AUDIENCE_VIEW],
  ['the projector', { lecture: 'projector' }, [...IN_AUDIENCE_VIEW, 'controlsRun', 'mayEditRun']],
  ['a run in memory', { isRunStored: false }, ['mayReopenRun']],
  ['a run that another tab owns', { isRunReadOnly: true }, ['mayEditRun']],
];

describe('permissionsOf', () => {
  it.each(MODES)('denies only the listed permissions for %s', (_, mode, denied) => {
    expect(listDenied(mode)).toEqual(new Set(denied));
  });

  it('denies in a combination of modes what either mode denies', () => {
    for (const [, first] of MODES)
      for (const [, second] of MODES.filter(([, mode]) => Object.keys(mode).every((fact) => !(fact in first))))
        expect(listDenied({ ...first, ...second })).toEqual(new Set([...listDenied(first), ...listDenied(second)]));
  });
});

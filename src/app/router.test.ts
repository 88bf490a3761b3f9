// @module-tag slow
import { expect, test, vi } from 'vitest';
import { titleToUrlSlug } from '../base/slug.ts';
import { parseFragment } from '../base/url-fragment.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { BUILT_IN_ASSIGNMENTS } from '../addons/classroom/homework/model/assignments.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { isSelfContainedLink, navigate } from './router.ts';
import releasedSlugs from './testdata/scenario-addresses.json' with { type: 'json' };

const { openBuiltInLessonLink, seek } = vi.hoisted(() => ({ openBuiltInLessonLink: vi.fn(() => true), seek: vi.fn() }));
vi.mock('../addons/classroom/lessons/state/import-lesson.ts', () => ({ openBuiltInLessonLink }));
vi.mock('../ui/state/controls/actions.ts', async (original) => ({ ...(await original()), seekToEvent: seek }));

test.each(['#world=x&event=12#lesson=gaps', '#world=x&event=12&now#lesson=gaps', '#world=x&event=12&lesson=gaps'])(
  '%s opens the lesson and ignores the position',
  async (fragment) => {
    vi.clearAllMocks();
    useRunState.setState({ run: { title: 'x', tipEvent: 100 } as never });
    const params = parseFragment(fragment);
    expect(isSelfContainedLink(params)).toBe(true);
    expect(await navigate(params)).toBe(true);
    expect(openBuiltInLessonLink).toHaveBeenCalledExactlyOnceWith('gaps', params);
    expect(seek).not.toHaveBeenCalled();
  },
);

test('a position without a lesson seeks', async () => {
  useRunState.setState({ run: { title: 'x', tipEvent: 100 } as never });
  expect(await navigate(parseFragment('#world=x&event=12'))).toBe(true);
  expect(seek).toHaveBeenLastCalledWith(12);
});

test.each([
  ['scenario', BUILT_IN_SCENARIOS],
  ['assignment', BUILT_IN_ASSIGNMENTS],
])('the title slug of each built-in %s is unambiguous', (_, runs: readonly { readonly id: string; readonly title: string }[]) => {
  const ambiguous = runs.filter((run) => {
    const slug = titleToUrlSlug(run.title);
    return runs.some((other) => other !== run && (other.id === slug || titleToUrlSlug(other.title) === slug));
  });
  expect(ambiguous.map(({ title }) => title)).toEqual([]);
});

test('the scenarios of 0.5.0 keep the title slugs that their addresses contain', () => {
  expect(Object.fromEntries(BUILT_IN_SCENARIOS.map(({ id, title }) => [id, titleToUrlSlug(title)]))).toMatchObject(releasedSlugs);
});

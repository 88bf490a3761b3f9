// Each trace format has one set of files that its release wrote, and `content.json` with what that release's page showed for them.
import { readFileSync } from 'node:fs';
import type { Bookmark } from '../core/history/run-annotations.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';

export const RELEASED_FILES_FOLDER = 'src/app/testdata/releases';

interface Position {
  readonly event: number;
  readonly digest: string;
}

export interface RunContent extends Position, Pick<RunViewModel, 'title' | 'author' | 'notes'> {
  readonly bookmarks: readonly Pick<Bookmark, 'branch' | 'event' | 'title' | 'text' | 'question'>[];
  readonly branches: readonly Pick<RunViewModel['branches'][number], 'id' | 'name' | 'parent' | 'forkEvent' | 'tipEvent' | 'current'>[];
}

/** Release 4b350a9 exported neither lessons nor assignments. */
export interface ReleasedContent {
  readonly run: RunContent;
  /** Where the link opens. Some releases leave private notes out of a link, or add the rest of the run. */
  readonly link: RunContent;
  /** The stops that were bookmarks. */
  readonly lesson?: readonly (Position & { readonly title: string })[];
  readonly assignment?: RunContent;
  readonly submission: RunContent;
}

export const readReleasedFile = (release: string, name: string): string =>
  readFileSync(`${RELEASED_FILES_FOLDER}/${release}/${name}`, 'utf8');

export const readReleasedContent = (release: string): ReleasedContent =>
  JSON.parse(readReleasedFile(release, 'content.json')) as ReleasedContent;

export const contentOf = ({ title, author, notes, bookmarks, branches }: RunViewModel, { event, digest }: Position): RunContent => ({
  title,
  author,
  notes,
  event,
  digest,
  bookmarks: bookmarks.map(({ branch, event, title, text, question }) => ({ branch, event, title, text, ...(question && { question }) })),
  branches: branches.map(({ id, name, parent, forkEvent, tipEvent, current }) => ({ id, name, parent, forkEvent, tipEvent, current })),
});

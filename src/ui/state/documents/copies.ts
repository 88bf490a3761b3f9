// Reads and writes the records of this browser's copies. A record has the ID of its run, lecture or lesson, and counts only while that exists.
import { produce, type Draft } from 'immer';
import { makeCopy, type Copy } from '../../../core/documents/copy.ts';
import { listWork, type WorkKind } from '../../../core/documents/work.ts';
import { contentStore } from '../content/content.ts';
import { editItem, findItem, getItems } from '../content/item-access.ts';
import { engine, EngineLostError } from '../engine/engine-client.ts';
import { currentSite } from '../runs/tab-state.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';

/** The other fields get the values of a copy without a history. */
export type NewCopy = Pick<Copy, 'purpose'> & Partial<Omit<Copy, 'site'>>;

export const findCopy = (id: string | undefined): Copy | null => findItem('copy', id ?? '');

export const listCopies = (site = currentSite()): (readonly [id: string, copy: Copy])[] =>
  Object.entries(getItems('copy')).filter(([, copy]) => copy.site === site);

/** Creates or replaces a record. Null deletes it. */
export const setCopy = (id: string, copy: NewCopy | null): void =>
  editItem('copy', id, () => copy && makeCopy(currentSite(), copy.purpose, copy));

/** Does nothing if there is no such record. All edits that one task makes are stored in one transaction. */
export const editCopy = (id: string, edit: (copy: Draft<Copy>) => void): void =>
  editItem('copy', id, (copy) => copy && produce(copy, (draft) => void edit(draft)));

/** Only a received copy, or its earlier version, stores an answer. The author of a question answers it to try it out. */
export async function storeAnswer(run: string, question: string, answer: number): Promise<void> {
  // The page may still be loading or migrating the record.
  if (findCopy(run) === null) await contentStore.sync();
  const { document, purpose } = findCopy(run) ?? {};
  if (document !== undefined || purpose === 'earlier') editCopy(run, ({ answers }) => (answers[question] = answer));
}

/**
 * Stores the record first, and then calls `store`, which must store a run under the given ID. A run is thus never without its record, even if
 * the browser is killed. `store` resolves to a note if it has stored only a part of its trace, which is then no copy of the document.
 */
export async function storeRunWithCopy<Reply extends { readonly note: string | null }>(
  copy: NewCopy,
  store: (id: string) => Promise<Reply>,
): Promise<Reply> {
  const id = await engine.request('reserve-run');
  setCopy(id, copy);
  await contentStore.sync();
  try {
    const reply = await store(id);
    if (reply.note !== null && copy.purpose === 'received') setCopy(id, null);
    else await recordStart(id);
    return reply;
  } catch (error) {
    // The engine may have stored the run before it stopped.
    if (!(error instanceof EngineLostError)) setCopy(id, null);
    throw error;
  }
}

/** Records that the run, as it is now, has none of the user's work. */
export async function recordStart(run: string): Promise<void> {
  const found = await engine.request('identify-work', { run });
  if (found !== null) editCopy(run, ({ start }) => (start.work = found.work));
}

/** Lists the user's work on a run whose fingerprint is known, such as the open one. */
export const listWorkOn = ({ id, work }: Pick<RunViewModel, 'id' | 'work'>, copy = findCopy(id)): readonly WorkKind[] =>
  listWork(work, copy?.start.work, copy?.answers);

/** Lists the user's work on a stored run. Resolves to null if the run cannot be read. */
export async function readWork(run: string): Promise<readonly WorkKind[] | null> {
  const found = await engine.request('identify-work', { run }).catch(() => null);
  return found && listWorkOn({ id: run, work: found.work });
}

/** A run that cannot be read may have work. */
export const mayHaveWork = async (run: string): Promise<boolean> => (await readWork(run))?.length !== 0;

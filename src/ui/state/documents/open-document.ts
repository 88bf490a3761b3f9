// Opens whatever a user has received, by any route: plans which copy to open, asks if the plan says so, and says what has happened.
import { errorMessageOf } from '../../../base/index.ts';
import type { DocumentVersion } from '../../../core/documents/copy.ts';
import { planOpening, type CopySummary, type Received } from '../../../core/documents/plan-opening.ts';
import { syncMigratedContent } from '../content/content.ts';
import type { NoticeAction } from '../engine/run-state.ts';
import { showNotice } from '../page/notices.ts';
import { getPermissions } from '../page/permissions.ts';
import { showNoticeUntilMove } from '../playback/play-from-start.ts';
import { runTransition } from '../playback/transitions.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { askToUpdate, useUpdatePrompt } from './update-prompt.ts';
import { announceRunChange } from '../runs/other-tabs.ts';
import { listCopies } from './copies.ts';
import { isOriginalOf } from './originals.ts';

/** `resumed`: where the user left it. `moved`: at another place. `self-evident`: the page itself says whose work it shows. */
export type ShownCopy = Extract<OpenRunResult, { ok: false }> | { readonly ok: true; readonly as: 'resumed' | 'moved' | 'self-evident' };

/** What differs between a run, a lecture and a lesson. `create` and `show` report their failures in a notice. */
export interface Opener {
  readonly received: Received;
  /** Lists the stored copies that may be related, the most recently used first. */
  readonly listCopies: () => Promise<readonly CopySummary[]>;
  /** Stores and shows a new copy. */
  readonly create: () => Promise<OpenRunResult>;
  /** Records what is new about a version that the copies already have, such as its stamp or its item. The first copy continues. */
  readonly adopt: (ids: readonly string[]) => void;
  /** Shows a copy, normally where the user has left it. */
  readonly show: (id: string) => Promise<ShownCopy>;
  /** Offered instead of a new copy if the continued one has no work. */
  readonly goToStart?: () => void;
  /** Gives the copies the received version, shows the first one, and announces the changes. Rejects with a message for the user. */
  readonly update: (ids: readonly string[]) => Promise<OpenRunResult>;
}

let lastTask: Promise<unknown> = Promise.resolve();

/** Copies are opened and updated one at a time, so that the second of two equal files finds the copy of the first. */
export function enqueueDocumentTask<T>(task: () => Promise<T>): Promise<T> {
  const result = lastTask.then(task).finally(announceRunChange);
  lastTask = result.catch(() => undefined);
  return runTransition(() => result);
}

/** The course calls each of its runs a lecture. */
export const nounOf = (kind: DocumentVersion['kind'], isFromCourse: boolean): string => (isFromCourse && kind === 'run' ? 'lecture' : kind);

export function openDocument(opener: Opener): Promise<OpenRunResult> {
  useUpdatePrompt.getState().question?.answer('cancel');
  return enqueueDocumentTask(() => planAndOpen(opener));
}

async function planAndOpen(opener: Opener): Promise<OpenRunResult> {
  const { document, item } = opener.received;
  const noun = nounOf(document.kind, item !== undefined);
  // Another tab may have stored or updated a copy.
  await syncMigratedContent();
  const isOwn = listCopies().some(([, copy]) => isOriginalOf(copy, document));
  const plan = planOpening({ ...opener.received, isOwn }, await opener.listCopies());
  if (plan.action === 'new') return opener.create();
  const { copy } = plan;
  const ids = [copy, ...plan.others].map(({ id }) => id);
  if (plan.action === 'continue') {
    if (plan.later === copy) return continueLaterVersion(opener, copy, noun);
    opener.adopt(ids);
    const shown = await continueCopy(opener, copy, noun);
    if (shown.ok && plan.later !== undefined) offerLaterVersion(opener, plan.later, noun);
    return shown;
  }
  if (plan.action === 'ask') {
    const question = { title: copy.document.title, newTitle: document.title, noun, isSameDocument: plan.isSameDocument };
    const choice = getPermissions().mayAsk ? await askToUpdate(question) : 'keep-both';
    if (choice === 'cancel') return { ok: false, error: 'The current run was kept.' };
    if (choice === 'keep-both') return opener.create();
  }
  try {
    return await opener.update(ids);
  } catch (thrown) {
    const shown = await opener.show(copy.id);
    const [title, text] = [`“${copy.document.title}” was not updated`, errorMessageOf(thrown)];
    showNotice({ id: 'correction', tone: 'error', title, text, action: newCopyAction(opener, 'Open a new copy') });
    return item === undefined ? { ok: false, error: text } : shown;
  }
}

const newCopyAction = ({ create }: Opener, label: string): NoticeAction => ({ label, run: () => void enqueueDocumentTask(create) });

async function continueCopy(opener: Opener, { id, hasWork }: CopySummary, noun: string): Promise<OpenRunResult> {
  const shown = await opener.show(id);
  // A student expects a course to continue.
  if (!shown.ok || shown.as === 'self-evident' || opener.received.item !== undefined) return shown;
  const { goToStart } = opener;
  const action =
    hasWork || goToStart === undefined ? newCopyAction(opener, 'Open a new copy') : { label: 'Go to the start', run: goToStart };
  const notice = { id: 'continued-copy', action };
  if (hasWork) showNotice({ ...notice, title: `Your copy of this ${noun} is open`, text: 'It has your work from an earlier visit.' });
  else if (shown.as === 'resumed')
    showNoticeUntilMove({ ...notice, title: `You have opened this ${noun} before`, text: 'It continues where you left it.' });
  return shown;
}

async function continueLaterVersion(opener: Opener, { id }: CopySummary, noun: string): Promise<OpenRunResult> {
  const shown = await opener.show(id);
  if (shown.ok)
    showNotice({
      id: 'continued-copy',
      title: `Your updated copy of this ${noun} is open`,
      text: 'That link or file has an earlier version.',
      action: newCopyAction(opener, 'Open the earlier version'),
    });
  return shown;
}

function offerLaterVersion({ show }: Opener, { id }: CopySummary, noun: string): void {
  showNotice({
    id: 'later-version',
    title: `This is an earlier version of the ${noun}`,
    text: 'You also have a later one, which is a separate copy.',
    action: { label: 'Open the later version', run: () => void enqueueDocumentTask(() => show(id)) },
  });
}

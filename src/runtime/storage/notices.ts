// Text of all user-facing notices about storage loss and recovery.
import { formatAddress, type NodeId } from '../../base/units.ts';
import type { Notice } from '../host/protocol.ts';

const notice = (tone: Notice['tone'], id: string, title: string, text: string): Notice => ({ id: `storage-${id}`, tone, title, text });
const rebuilt = (text: string): Notice => notice('warning', 'rebuilt', 'The run was rebuilt', text);
const restarted = (text: string): Notice => notice('error', 'restarted', 'The nodes were restarted from their disks', text);

const formatNodes = (nodes: readonly NodeId[]): string => nodes.map(formatAddress).join(', ');
const joinDamage = (messages: readonly string[]): string => messages.slice(0, 4).join(' ');
const REBUILT_TEXT =
  'It was executed again from the second copy of its journal, which brought back every disk, and the rows were written anew; nothing that was acknowledged is lost.';

export const STORAGE_NOTICES = {
  rebuiltFromNothing: (title: string) => rebuilt(`The browser had lost all that IndexedDB held of “${title}”. ${REBUILT_TEXT}`),
  rebuiltFromBehind: (title: string) =>
    rebuilt(`IndexedDB held an earlier state of “${title}” than the one that had been acknowledged. ${REBUILT_TEXT}`),
  rebuiltFromUnreadable: (title: string, why: string) =>
    rebuilt(`What IndexedDB held of “${title}” could not be read. ${why} ${REBUILT_TEXT}`),
  rebuiltInMemory: (title: string, why: string) =>
    notice(
      'warning',
      'rebuilt',
      'The run was rebuilt in memory',
      `${why} “${title}” was executed again from the second copy of its journal; its disks are in memory only.`,
    ),
  rowsRebuilt: (nodes: readonly NodeId[]) =>
    notice(
      'warning',
      'rows-rebuilt',
      `${formatNodes(nodes)}: stored rows rebuilt`,
      `Stored rows of ${formatNodes(nodes)} were missing or damaged. The journal is whole: the run was executed again, which gave those disks back to the byte, and the rows were written anew. The other disks equal their stored rows.`,
    ),
  journalRepaired: (damage: readonly string[]) =>
    notice(
      'warning',
      'journal-mended',
      'The journal was mended',
      `${joinDamage(damage)} The journal was taken from the second copy, the disks equal their stored rows, and all was written anew.`,
    ),
  metadataRepaired: (backupIntact: boolean) =>
    notice(
      'warning',
      'about-mended',
      'Notes and bookmarks were mended',
      `What was written about the run could not be read from IndexedDB. It was taken from the second copy${backupIntact ? '; nothing of it is lost.' : ', which is damaged itself: the latest changes may be missing.'}`,
    ),
  metadataLost: () =>
    notice(
      'error',
      'about-gone',
      'Notes and bookmarks are lost',
      'What was written about the run could not be read from IndexedDB, and there is no second copy to take it from. The run itself is whole.',
    ),
  journalTruncated: (damage: readonly string[]) =>
    notice(
      'error',
      'journal-short',
      'The end of the run is lost',
      `${joinDamage(damage)} IndexedDB could not help, so that the run goes on from the last moment before which nothing is missing.`,
    ),
  commitsLost: (commits: number) =>
    notice(
      'error',
      'commits-lost',
      'The end of the run is lost',
      `The ${commits === 1 ? 'last commit was' : `last ${commits} commits were`} acknowledged, and neither IndexedDB nor the second copy has ${commits === 1 ? 'it' : 'them'} any more. The run goes on from the last moment that is whole, the same one for every node.`,
    ),
  journalGone: (damage: readonly string[]) =>
    restarted(
      `${joinDamage(damage)} Neither copy of the journal is whole, so that the run cannot be executed again. A new run begins in which every node recovers from its stored disk alone, with the settings of the old run’s beginning.`,
    ),
  notReplayed: (why: string) =>
    restarted(
      `The stored run could not be executed again: ${why} A new run begins in which every node recovers from its stored disk alone.`,
    ),
  differs: (nodes: readonly NodeId[]) =>
    restarted(
      `Executed again, the run does not give the rows that ${formatNodes(nodes)} had stored, as happens when this version of Synod works differently from the one that wrote them. The stored rows count: a new run begins in which every node recovers from its stored disk alone.`,
    ),
  diskLost: (nodes: readonly NodeId[]) =>
    notice(
      'error',
      'disk-lost',
      `${formatNodes(nodes)}: disk lost`,
      `Stored rows of ${formatNodes(nodes)} are missing or damaged and nothing is left to rebuild them from. What ${nodes.length === 1 ? 'it' : 'they'} had promised is unknown, so that ${nodes.length === 1 ? 'it never votes' : 'they never vote'} again under the old identity (rule D8).`,
    ),
  notRebuilt: (title: string, why: string) =>
    notice('error', 'not-rebuilt', 'The run could not be rebuilt', `The second copy of “${title}” could not be executed again: ${why}`),
  backupMissing: () =>
    notice(
      'info',
      'second-missing',
      'The second copy was written anew',
      'The second copy of the journal was not there. IndexedDB is whole, and the second copy was written from it.',
    ),
  backupDamaged: (damage: readonly string[]) =>
    notice(
      'info',
      'second-damaged',
      'The second copy was written anew',
      `${joinDamage(damage)} IndexedDB is whole, and the second copy was written from it.`,
    ),
  bothGone: (title: string) =>
    notice(
      'error',
      'both-gone',
      'The stored run is gone',
      `“${title}” was kept in this browser, and both IndexedDB and the second copy are empty now: the site’s data was cleared, or the browser lost it. The nodes are not taken for new ones; another run begins.`,
    ),
  outOfReach: (title: string, why: string) =>
    notice(
      'error',
      'out-of-reach',
      'The stored run cannot be reached',
      `“${title}” was kept in this browser. ${why} Another run begins, in memory.`,
    ),
  unreadable: (why: string) =>
    notice(
      'error',
      'unreadable',
      'The stored run cannot be read',
      `${why} There is no second copy to rebuild it from; another run begins.`,
    ),
  laterGone: (title: string) =>
    notice('error', 'later-gone', 'A later run is gone', `“${title}” was begun after the run that was found, and nothing of it is left.`),
  noBackup: (why: string) =>
    notice('info', 'no-second', 'No second copy', `${why} If the browser loses what IndexedDB holds, the run is gone.`),
  inMemory: (why: string) =>
    notice('warning', 'memory', 'Stored in memory only', `${why} The run is gone when this tab closes; save it as a file to keep it.`),
  readOnly: () =>
    notice(
      'info',
      'read-only',
      'Open in another tab',
      'The run is open in another tab. Here it can be looked at as it was stored when this tab was opened; nothing can be changed.',
    ),
  backupLost: (why: string) =>
    notice(
      'warning',
      'second-lost',
      'No second copy from now on',
      `The second copy of the journal could not be written: ${why} The run goes on with IndexedDB alone, until it is opened again.`,
    ),
} as const satisfies Readonly<Record<string, (...args: never[]) => Notice>>;

// Text of all user-facing notices about storage loss and recovery.
import { spellAddress, type NodeId } from '../../base/index.ts';
import type { Notice } from '../host/protocol.ts';

const withTone =
  (tone: Notice['tone']): ((id: string, title: string, text: string) => Notice) =>
  (id: string, title: string, text: string): Notice => ({ id: `storage-${id}`, tone, title, text });
const [info, warning, error] = [withTone('info'), withTone('warning'), withTone('error')];
const rebuilt = (text: string): Notice => warning('rebuilt', 'The run was rebuilt', text);
const restarted = (text: string): Notice => error('restarted', 'The nodes were restarted from their disks', text);

const formatNodes = (nodes: readonly NodeId[]): string => nodes.map(spellAddress).join(', ');
const joinDamage = (messages: readonly string[]): string => messages.slice(0, 4).join(' ');
const REBUILT_TEXT = 'Synod replayed the run from its backup journal and restored every disk. No acknowledged data was lost.';

export const STORAGE_NOTICES = {
  rebuiltFromNothing: (title: string) => rebuilt(`The browser lost the IndexedDB data of “${title}”. ${REBUILT_TEXT}`),
  rebuiltFromBehind: (title: string) => rebuilt(`The IndexedDB data of “${title}” was out of date. ${REBUILT_TEXT}`),
  rebuiltFromUnreadable: (title: string, why: string) =>
    rebuilt(`The IndexedDB data of “${title}” could not be read. ${why} ${REBUILT_TEXT}`),
  rowsRebuilt: (nodes: readonly NodeId[]) =>
    warning(
      'rows-rebuilt',
      `${formatNodes(nodes)}: stored records rebuilt`,
      `Stored records of ${formatNodes(nodes)} were missing or damaged. The journal is intact, so Synod replayed the run and restored them exactly. The other disks were not affected.`,
    ),
  journalRepaired: (damage: readonly string[]) =>
    warning(
      'journal-mended',
      'The journal was repaired',
      `${joinDamage(damage)} Synod restored the journal from the backup journal. The disks were not affected.`,
    ),
  metadataRepaired: (backupIntact: boolean) =>
    warning(
      'about-mended',
      'Notes and lecture steps were restored',
      `The notes and lecture steps could not be read from IndexedDB, so Synod restored them from the backup journal. ${backupIntact ? 'Nothing was lost.' : 'The backup journal is also damaged, so the latest changes may be missing.'}`,
    ),
  metadataLost: () =>
    error(
      'about-gone',
      'Notes and lecture steps are lost',
      'The notes and lecture steps could not be read from IndexedDB, and there is no backup journal. The run itself is intact.',
    ),
  journalTruncated: (damage: readonly string[]) =>
    error(
      'journal-short',
      'The end of the run is lost',
      `${joinDamage(damage)} IndexedDB does not have the missing part, so the run continues from the last intact event.`,
    ),
  commitsLost: (commits: number) =>
    error(
      'commits-lost',
      'The end of the run is lost',
      `The ${commits === 1 ? 'last commit was' : `last ${commits} commits were`} acknowledged, but neither IndexedDB nor the backup journal has ${commits === 1 ? 'it' : 'them'}. All nodes continue from the last intact event.`,
    ),
  journalGone: (damage: readonly string[]) =>
    restarted(
      `${joinDamage(damage)} Both copies of the journal are damaged, so the run cannot be replayed. Synod started a new run with the original settings, in which every node recovers from its stored disk.`,
    ),
  notReplayed: (why: string) =>
    restarted(`The stored run could not be replayed: ${why} Synod started a new run in which every node recovers from its stored disk.`),
  differs: (nodes: readonly NodeId[]) =>
    restarted(
      `The replay does not match the stored records of ${formatNodes(nodes)}. This can happen if another version of Synod wrote them. Synod started a new run in which every node recovers from its stored disk.`,
    ),
  diskLost: (nodes: readonly NodeId[]) =>
    error(
      'disk-lost',
      `${formatNodes(nodes)}: disk lost`,
      `Stored records of ${formatNodes(nodes)} are missing or damaged and cannot be rebuilt. A node that has lost its promises must never participate again under its old identity (rule D8).`,
    ),
  notRebuilt: (title: string, why: string) =>
    error('not-rebuilt', 'The run could not be rebuilt', `The backup journal of “${title}” could not be replayed: ${why}`),
  backupMissing: () =>
    info(
      'second-missing',
      'The backup journal was rebuilt',
      'The backup journal was missing. Synod rebuilt the backup journal from IndexedDB, which is intact.',
    ),
  backupDamaged: (damage: readonly string[]) =>
    info(
      'second-damaged',
      'The backup journal was rebuilt',
      `${joinDamage(damage)} Synod rebuilt the backup journal from IndexedDB, which is intact.`,
    ),
  bothGone: (title: string) =>
    error(
      'both-gone',
      'The stored run is gone',
      `“${title}” was stored in this browser, but both IndexedDB and the backup journal are empty. The site’s data was cleared or lost. Synod started a new run.`,
    ),
  outOfReach: (title: string, why: string) =>
    error(
      'out-of-reach',
      'The stored run is not accessible',
      `“${title}” was stored in this browser. ${why} Synod started a new run in memory.`,
    ),
  unreadable: (why: string) =>
    error(
      'unreadable',
      'The stored run cannot be read',
      `${why} There is no backup journal to rebuild the run from, so Synod started a new run.`,
    ),
  laterGone: (title: string) =>
    error('later-gone', 'A later run is gone', `“${title}” was started after the run that is now open, but all of its data is lost.`),
  noBackup: (why: string) =>
    info('no-second', 'No backup journal', `${why} If the browser loses its IndexedDB data, the run cannot be recovered.`),
  readOnly: () =>
    info(
      'read-only',
      'Open in another tab',
      'The run is open in another tab. This tab is read-only, and loads later changes when you save or share.',
    ),
  backupLost: (why: string) =>
    warning(
      'second-lost',
      'The backup journal has stopped',
      `The run is still stored, but without its second copy until you reopen it. ${why}`,
    ),
} as const satisfies Readonly<Record<string, (...args: never[]) => Notice>>;

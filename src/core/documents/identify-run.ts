// Tells which version of which kind of document a run is. A link has fewer digests than its file, and a challenge is a scenario where its
// link is a trace, so the checksum is derived from the run and never from the text. Browsers store it, so it must never change.
import { jsonChecksum } from '../../base/index.ts';
import type { Run } from '../history/run.ts';
import { parseAssignment } from '../scenario/assignment.ts';
import { BUILT_IN_SCENARIOS } from '../scenario/built-in-scenarios.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { truncateRun } from '../trace/truncate-run.ts';
import { listWorkOnAssignment } from './assignment-work.ts';
import type { DocumentVersion } from './copy.ts';
import { formatRunTitleFromConfig } from '../scenario/default-title.ts';
import { runChecksumOf } from '../trace/run-checksum.ts';

export function identifyRun(run: Run): DocumentVersion {
  const task = run.bookmarks.find(({ text }) => parseAssignment(text) !== null);
  if (task === undefined)
    return { kind: 'run', checksum: runChecksumOf(run), title: run.title, subject: isDefaultTitle(run.title, run) ? '' : run.title };
  const { title } = task;
  const start = runChecksumOf({ ...truncateRun(run, task.branch, task.event), title: '', notation: '' });
  // Many unrelated runs have a default title. It suggests another version only between assignments that have the same start.
  const subject = isDefaultTitle(title, run) ? `${title}\n${start}` : title;
  return run.header.student !== undefined || listWorkOnAssignment(run, task).length > 0
    ? { kind: 'submission', checksum: runChecksumOf(run), title, subject }
    : { kind: 'assignment', checksum: jsonChecksum([start, title, task.text, run.notation ?? '']), title, subject };
}

/** The titles of runs and assignments whose authors gave them none. */
const PLACEHOLDER_TITLES = ['', 'A scenario', 'An assignment'];

function isDefaultTitle(title: string, { header: { config } }: Run): boolean {
  const defaults = [...PLACEHOLDER_TITLES, formatRunTitleFromConfig(config), termsOf(config).title];
  return defaults.includes(title) || BUILT_IN_SCENARIOS.some((scenario) => scenario.title === title);
}

// Material with a marker `SECRETname` in every private field, and a search for the markers in compressed outputs.
import { inflateSync, strFromU8, unzipSync } from 'fflate';
import type { Bookmark, RunAnnotations } from '../../core/history/run-annotations.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { fromBase64url } from '../../core/trace/compression.ts';
import { writeTrace } from '../../core/trace/trace-file.ts';
import { digestAfterReplay } from '../../core/trace/truncate-run.ts';
import { unwrapOrReject } from '../host/rejected-error.ts';

const START = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\n';

export const RUN_MARKERS = ['branch', 'deselected', 'input', 'note', 'run'];

/** A lecture whose first attempt was abandoned after the election. */
export function makeMarkedLecture(): string {
  const [abandoned, kept] = ['SECRETinput', '1'].map((value) =>
    unwrapOrReject(loadAndSetUpScenario(`${START}command x=${value} to n1\nrun until acknowledged 1`)),
  );
  const { header, journal, startEvent: tip } = kept!;
  const forkEvent = journal.at(-1)!.event;
  const question = { ask: 'Who leads?', answers: [], why: 'n1 has a majority.' };
  // `Required` makes a new field a type error here. Give it a marker if it is private.
  const deselected: Required<Bookmark> = {
    branch: 1,
    event: forkEvent + 1,
    step: 0,
    substep: 1,
    view: 'log',
    skipped: true,
    generatedTitle: true,
    title: 'SECRETdeselected',
    explanation: 'SECRETdeselected',
    text: 'SECRETnote',
    question: { ...question, ask: 'SECRETdeselected' },
  };
  const annotations: Required<RunAnnotations> = {
    title: 'Lecture',
    author: '',
    notes: '',
    privateNotes: 'SECRETrun',
    submittedCode: '',
    notation: '',
    introduction: undefined,
    lectureEnd: undefined,
    lecture: 'bookmarks',
    bookmarks: [
      { branch: 1, event: forkEvent, title: 'Elected', text: 'SECRETnote', question },
      deselected,
      { branch: 2, event: tip, title: 'Chosen', explanation: 'Two of three have voted.', text: 'SECRETnote' },
    ],
  };
  return writeTrace(
    {
      ...annotations,
      header: { ...header, scripted: journal.length },
      branches: [
        { id: 1, name: 'SECRETbranch', parent: null, forkEvent: 0, tip: abandoned!.startEvent },
        { id: 2, name: 'Second attempt', parent: 1, forkEvent, tip },
      ],
      journal: new Map([
        [1, abandoned!.journal],
        [2, journal.slice(-1)],
      ]),
      current: 2,
    },
    new Map([
      [1, [{ event: abandoned!.startEvent, digest: digestAfterReplay(header, abandoned!.journal, abandoned!.startEvent) }]],
      [2, [{ event: tip, digest: digestAfterReplay(header, journal, tip) }]],
    ]),
  );
}

export const LESSON_MARKERS = ['block', 'field', 'inline', 'option', 'scenario'];

export const MARKED_LESSON = [
  '---\ntodo: SECRETfield\n---\n# Quorums',
  '<!-- SECRETblock -->',
  '## One leader',
  `\`\`\`scenario\n# SECRETscenario\n${START}\`\`\``,
  'n1 leads. <!-- SECRETinline -->',
  '### Question: Who leads?',
  '- [x] n1 <!-- SECREToption -->\n  > It has a majority.\n- [ ] n2\n  > It has voted for n1.\n',
].join('\n\n');

/** Starts from the marked lecture in the file `lecture.synod.json`. */
export const MARKED_CHALLENGE = '# SECRETcomment\ntitle Elect n3\nquestion Make n3 the leader.\ngoal leader n3\nfrom lecture.synod.json\n';

function decode(bytes: Uint8Array): string {
  const text = strFromU8(bytes, true);
  if (text.startsWith('PK')) return Object.values(unzipSync(bytes)).map(decode).join('\n');
  return text.replaceAll(/\b(?:trace|lesson-text|lecture)=([\w-]{40,})/g, (_, payload: string) =>
    decode(inflateSync(fromBase64url(payload)!)),
  );
}

/** Returns the sorted names of the markers in a file, including its ZIP entries and the payloads of its links. */
export const findMarkers = (bytes: Uint8Array): string[] => [...new Set(decode(bytes).match(/(?<=SECRET)[a-z]*/g))].sort();

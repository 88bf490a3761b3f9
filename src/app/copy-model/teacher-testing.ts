// The teacher's side of the model test: corrects a document, and writes the files of its versions.
import { printLessonStamp, STAMP_KEY } from '../../addons/classroom/lessons/model/lesson-stamp.ts';
import { jsonChecksum } from '../../base/index.ts';
import { withStamp, type DocumentStamp } from '../../core/trace/document-stamp.ts';
import { writeLectureFile } from '../../core/trace/lecture-file.ts';
import { HostTestPage } from '../../runtime/host/testing.ts';
import type { DocumentKind, RunVersion, Version } from './model-testing.ts';

export const CORRECTIONS = ['caption', 'explanation', 'question', 'start', 'title', 'lecture title'] as const;
export type Correction = (typeof CORRECTIONS)[number];

export function makeFirstVersion(kind: DocumentKind, isStamped: boolean): Version {
  const revision = isStamped ? 0 : null;
  const parts = (kind === 'lecture' ? ['a', 'b'] : ['a']).map((name, start) => {
    const texts = { title: `Title ${name}`, caption: 'Caption', question: 'Question', explanation: 'Explanation' };
    return { name, revision, ...texts, start };
  });
  return { name: 'lecture', revision, title: 'Lecture', parts };
}

/** Returns version number `number`. A part that has not changed keeps its stamp. */
export function correct(version: Version, correction: Correction, index: number, number: number, isStamped: boolean): Version {
  const revision = isStamped ? number : null;
  const isOfLecture = correction === 'lecture title' && version.parts.length > 1;
  const field = correction === 'lecture title' ? 'title' : correction;
  const parts = version.parts.map((part, i) =>
    isOfLecture || i !== index % version.parts.length
      ? { ...part, revision: part.revision ?? revision }
      : { ...part, revision, [field]: field === 'start' ? 10 + number : `${field} ${number}` },
  );
  return { ...version, revision, title: isOfLecture ? `Lecture ${number}` : version.title, parts };
}

const FIRST_STEP = 3;

/** The event of the question in a run, and the index of its step in a lesson. */
export const questionStepOf = (kind: DocumentKind): number => (kind === 'lesson' ? 2 : 7);

const stampOf = ({ name, revision }: RunVersion | Version): DocumentStamp | undefined =>
  revision === null ? undefined : { id: jsonChecksum(name), editor: jsonChecksum([name]), revision };

function writeLesson(version: RunVersion): string {
  const [{ title, caption, question, explanation, start }, stamp] = [version, stampOf(version)];
  const frontMatter = stamp === undefined ? '' : `---\n${STAMP_KEY}: ${printLessonStamp(stamp)}\n---\n\n`;
  const steps = [
    `## First\n\n${caption}\n\n\`\`\`scenario\ncluster 3 seed=${start + 1}\n\`\`\``,
    '## Second\n\nNothing happens.',
    `## Third\n\nAnswer this.\n\n### Question: ${question}\n\n- [x] n1\n  > ${explanation}\n- [ ] n2\n- [ ] n3`,
  ];
  return `${frontMatter}# ${title}\n\nAbout.\n\n${steps.join('\n\n')}\n`;
}

export async function writeRun(kind: DocumentKind, version: RunVersion): Promise<string> {
  if (kind === 'lesson') return writeLesson(version);
  const { title, caption, question: ask, explanation: why, start } = version;
  const task = `question ${caption}, ${ask}, ${why}\ngoal leader n5\nvariants nodes:21345\nfrom below\n`;
  const scenario = `cluster 5 exact election=lazy seed=${start + 1}\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until applied 1 everywhere\n`;
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'file', text: `title ${title}\n${kind === 'assignment' ? task : ''}${scenario}` });
  if (kind === 'assignment') return withStamp((await page.request('save')).text, stampOf(version));
  const question = { ask, why, answers: ['n1', 'n2', 'n3'].map((text, i) => ({ text, right: i === 0 })) };
  await page.request('put-bookmark', { bookmark: { branch: 1, event: FIRST_STEP, title: caption, text: '' } });
  await page.request('put-bookmark', { bookmark: { branch: 1, event: questionStepOf(kind), title: 'Who leads?', text: '', question } });
  await page.request('lecture', { lecture: 'steps' });
  return withStamp((await page.request('shared-trace', { scope: 'lecture' })).text, stampOf(version));
}

export async function writeLecture(version: Version): Promise<string> {
  const parts = await Promise.all(version.parts.map((part) => writeRun('lecture', part)));
  return writeLectureFile({ title: version.title, document: stampOf(version), parts });
}

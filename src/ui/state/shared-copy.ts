// The student and teacher copies in the page: what they contain, and how their files and notices tell them apart.
import { formatWordList, verbatim } from '../../base/index.ts';
import {
  listPrivateContent,
  readRunOutline,
  toStudentTrace,
  type Audience,
  type PrivateContent,
} from '../../core/scenario/student-copy.ts';
import { downloadUserText } from './download.ts';
import { showNotice } from './notices.ts';
import { useRunState } from './run-state.ts';
import { revealsCode } from '../../core/syntax/has-rule-code.ts';

export interface SharedCopy {
  readonly audience: Audience;
  /** What only the teacher copy contains. Empty if the copies are equal. */
  readonly privateContent: readonly PrivateContent[];
  /** Both copies include any rule code, which may be the solution of an assignment. */
  readonly includesCode?: boolean;
}

const CONTENT_NAMES: Readonly<Record<PrivateContent, string>> = {
  notes: 'your private notes',
  deselected: 'your text for deselected steps',
  branches: 'the branches that no bookmark needs',
  answers: 'the answers',
  comments: 'your comments',
};

export function listPrivateRunContent(): readonly PrivateContent[] {
  const { run } = useRunState.getState();
  return run === null ? [] : listPrivateContent({ ...run, current: run.branches.find(({ current }) => current)!.id });
}

export const listPrivateTraceContent = (trace: string): readonly PrivateContent[] => listPrivateContent(readRunOutline(trace));

export const traceFor = (audience: Audience, trace: string): string =>
  audience === 'teacher' ? trace : toStudentTrace(trace, { removesAbandonedBranches: true });

export const omitsContent = ({ audience, privateContent }: SharedCopy): boolean => audience === 'students' && privateContent.length > 0;

/** Returns '' if the copies are equal and have no code. */
export const describeCopy = (copy: SharedCopy): string =>
  `${describePrivateContent(copy)} ${copy.includesCode ? 'Your code is included, and recipients can read it.' : ''}`.trim();

function describePrivateContent({ audience, privateContent }: SharedCopy): string {
  if (privateContent.length === 0) return '';
  const content = formatWordList(privateContent.map((kind) => CONTENT_NAMES[kind]));
  return audience === 'students' ? `The student copy leaves out ${content}.` : `The teacher copy includes ${content}.`;
}

/** A student copy has a name of its own, so that it never overwrites the teacher's file. */
export const fileNameOfCopy = (name: string, copy: SharedCopy): string =>
  omitsContent(copy) ? name.replace(/(-student-copy)?((?:\.synod)?\.\w+)$/, '-student-copy$2') : name;

/** Downloads `text`, which is already the chosen copy. If the copies differ, a notice says which one the file holds. */
export function downloadCopy(completeName: string, text: string, copy: SharedCopy, type?: string): void {
  const name = fileNameOfCopy(completeName, copy);
  downloadUserText(name, text, type);
  if (copy.privateContent.length === 0) return;
  const isStudentCopy = copy.audience === 'students';
  showNotice({
    id: 'saved',
    title: isStudentCopy ? 'Student copy saved' : 'Teacher copy saved',
    text: `${describePrivateContent(copy)}${isStudentCopy ? ' To keep them in a file, also save a teacher copy.' : ''} ${verbatim(name)} is in your downloads${revealsCode(text) ? ', and includes your code' : ''}.`,
  });
}

// The student and teacher copies in the page: what they contain, and how their files and notices tell them apart.
import { formatWordList } from '../../base/index.ts';
import { listPrivateContent, toStudentTrace, type Audience, type PrivateContent } from '../../core/scenario/student-copy.ts';
import { useRunState } from './run-state.ts';

export interface SharedCopy {
  readonly audience: Audience;
  /** What only the teacher copy contains. Empty if the copies are equal. */
  readonly privateContent: readonly PrivateContent[];
}

const CONTENT_NAMES: Readonly<Record<PrivateContent, string>> = {
  notes: 'your presenter notes',
  branches: 'other branches that have no bookmark',
  answers: 'the answers',
  comments: 'your comments',
};

export function listPrivateRunContent(): readonly PrivateContent[] {
  const { run } = useRunState.getState();
  return run === null ? [] : listPrivateContent({ ...run, current: run.branches.find(({ current }) => current)!.id });
}

export const traceFor = (audience: Audience, trace: string): string =>
  audience === 'teacher' ? trace : toStudentTrace(trace, { removesAbandonedBranches: true });

export const omitsContent = ({ audience, privateContent }: SharedCopy): boolean => audience === 'students' && privateContent.length > 0;

/** Returns '' if the copies are equal. */
export function describeCopy({ audience, privateContent }: SharedCopy): string {
  if (privateContent.length === 0) return '';
  const content = formatWordList(privateContent.map((kind) => CONTENT_NAMES[kind]));
  return audience === 'students' ? `The student copy leaves out ${content}.` : `The teacher copy includes ${content}.`;
}

/** A student copy has a name of its own, so that it never overwrites the teacher's file. */
export const fileNameOfCopy = (name: string, copy: SharedCopy): string =>
  omitsContent(copy) ? name.replace(/(-student-copy)?((?:\.synod)?\.\w+)$/, '-student-copy$2') : name;

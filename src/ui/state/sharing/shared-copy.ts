// The student and teacher copies in the page: what they contain, and how their files and notices tell them apart.
import { formatWordList, type EventNumber } from '../../../base/index.ts';
import {
  findAssignmentBookmark,
  isVariantTrace,
  listPrivateContent,
  type CopyExtent,
  toStudentTrace,
  type Audience,
  type PrivateContent,
} from '../../../core/documents/student-copy.ts';
import { downloadText } from './download.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { showNotice } from '../page/notices.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';

export interface CopyChoice {
  readonly audience: Audience;
  /** Whether a student copy keeps the other branches, the actions after the lecture, and the work on an assignment. */
  readonly includesRest?: boolean;
}

export interface SharedCopy extends CopyChoice {
  /** What only the teacher copy contains. Empty if the copies are equal. */
  readonly privateContent: readonly PrivateContent[];
  /** Both copies include any rule code, which may be the solution of an assignment. */
  readonly includesCode?: boolean;
}

interface SharedPage {
  readonly trace: string;
  readonly title: string;
  readonly event: EventNumber | null;
}

const CONTENT_NAMES: Readonly<Record<PrivateContent, string>> = {
  notes: 'your private notes',
  deselected: 'your text for deselected steps',
  later: 'the actions after the last step',
  branches: 'the branches outside the lecture',
  work: 'the work on the assignment',
  comments: 'your comments and other hidden text',
};

export const isOutsideLecture = (content: PrivateContent): boolean => content === 'later' || content === 'branches' || content === 'work';

export const listPrivateTraceContent = (trace: string, extent: CopyExtent = 'lecture'): readonly PrivateContent[] =>
  listPrivateContent(trace, extent);

export async function traceForAudience(
  { audience, includesRest }: CopyChoice,
  trace: string,
  extent: CopyExtent = 'lecture',
): Promise<string> {
  if (audience === 'teacher') return trace;
  if (includesRest) return toStudentTrace(trace, 'work');
  return isVariantTrace(trace) ? listFeatureHooks('unstartVariant')[0]!(trace) : toStudentTrace(trace, extent);
}

/** Returns the chosen copy with the title and the event at which it opens. Those of a run can tell of the work on its assignment. */
export async function pageForAudience(choice: CopyChoice, page: SharedPage, extent?: CopyExtent): Promise<SharedPage> {
  const trace = await traceForAudience(choice, page.trace, extent);
  const start = choice.audience === 'teacher' || choice.includesRest ? undefined : findAssignmentBookmark(trace);
  return start === undefined ? { ...page, trace } : { trace, title: start.title, event: start.event };
}

const listOmissions = ({ audience, privateContent, includesRest }: SharedCopy): readonly PrivateContent[] =>
  audience === 'teacher' ? [] : privateContent.filter((content) => !(includesRest && isOutsideLecture(content)));

/** Whether the copy is the unstarted assignment of a run that has work on it. */
export const omitsWork = (copy: SharedCopy): boolean => listOmissions(copy).includes('work');

const omitsContent = (copy: SharedCopy): boolean => listOmissions(copy).length > 0;

/** Returns '' if the copies are equal and have no code. */
export const describeCopy = (copy: SharedCopy): string =>
  `${describePrivateContent(copy)} ${copy.includesCode ? 'Your code is included, and recipients can read it.' : ''}`.trim();

function describePrivateContent(copy: SharedCopy): string {
  const name = (contents: readonly PrivateContent[]): string => formatWordList(contents.map((kind) => CONTENT_NAMES[kind]));
  if (copy.privateContent.length === 0) return '';
  if (omitsWork(copy)) return 'This copy is the unstarted assignment, without the work on it.';
  if (copy.privateContent.includes('work') && !omitsContent(copy)) return `This copy includes ${name(copy.privateContent)}.`;
  if (omitsContent(copy)) return `The student copy leaves out ${name(listOmissions(copy))}.`;
  return `The ${copy.audience === 'students' ? 'student' : 'teacher'} copy includes ${name(copy.privateContent)}.`;
}

/** A student copy has a name of its own, so that it never overwrites the teacher's file. */
export const fileNameOfCopy = (name: string, copy: SharedCopy): string =>
  omitsContent(copy) ? name.replace(/(-student-copy)?((?:\.synod(?:-lecture)?)?\.\w+)$/, '-student-copy$2') : name;

/** Downloads `text`, which is already the chosen copy. If the copies differ, a notice says which one the file holds. */
export function downloadCopy(completeName: string, text: string, copy: SharedCopy, type?: string): void {
  const name = fileNameOfCopy(completeName, copy);
  downloadText(name, text, type);
  if (copy.privateContent.length === 0) return;
  const isStudentCopy = copy.audience === 'students';
  showNotice({
    id: 'saved',
    title: isStudentCopy ? 'Student copy saved' : 'Teacher copy saved',
    text: `${describePrivateContent(copy)}${omitsContent(copy) ? ' To keep them in a file, also save a teacher copy.' : ''} ${name} is in your downloads${revealsCode(text) ? ', and includes your code' : ''}.`,
  });
}

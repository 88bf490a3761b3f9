// Chooses the template of a standalone page. It is apart from standalone-page.ts, so that the first load needs no reader of lecture files.
import { hasRuleCode } from '../syntax/has-rule-code.ts';
import { readLectureFile } from './lecture-file.ts';
import { STANDALONE_CODE_HTML_FILENAME, STANDALONE_HTML_FILENAME, type EmbeddedRun } from './standalone-page.ts';

/** An assignment of Build Paxos levels contains no code, but needs the sandbox for the code that students write. */
const LEVEL_GOAL = /goal +level /;

export function standaloneTemplateNameOf({ trace, includesCode = false }: EmbeddedRun): string {
  const lecture = readLectureFile(trace, '');
  const needsSandbox = (lecture.ok ? lecture.value.parts : [trace]).some((run) => hasRuleCode(run) || LEVEL_GOAL.test(run));
  return includesCode || needsSandbox ? STANDALONE_CODE_HTML_FILENAME : STANDALONE_HTML_FILENAME;
}

// Recognizes rule code in a text without parsing it, so that the sandbox can be loaded first.

const RULES_LINE = /^[^\S\r\n\u2028\u2029]*rules\s+api=/im;
/** JSON may write any letter of a key as an escape. */
const RULES_FIELD = /"(r|\\u0072)(u|\\u0075)(l|\\u006[cC])(e|\\u0065)(s|\\u0073)"\s*:\s*\{/;

/** Whether a trace, scenario, challenge or lesson has a run with rule code. */
export const hasRuleCode = (text: string): boolean => RULES_FIELD.test(text) || RULES_LINE.test(text);

/** Whether the recipient of a text can read rule code in it. A submission carries its code beside the run. */
export const revealsCode = (text: string): boolean => hasRuleCode(text) || text.includes('"submittedCode":');

// Handles the parts of PlantUML that draw no message: colors, block comments, notes of several lines and preprocessor lines.
import { quote, refuse, type SourceLine } from '../../../../../core/table/table-source.ts';

/** The number in `Node #101` is part of the name. */
const COLOR = String.raw`#(?:[a-z]{3,20}|[\da-f]{6}|(?!\d{3})[\da-f]{3})(?:[-/|\\]\w+)?`;
const NOTE_COLOR = new RegExp(String.raw`^([hr]?note [^:#]*?) ?${COLOR}(?= ?:|$)`, 'i');
const ACTOR_COLOR = new RegExp(String.raw`^((?:participant|actor|database|entity|collections) [^:]+) ${COLOR}$`, 'i');
const ARROW_COLOR = /^([^:]*-)\[#\w+(?:,\w+)*\]/;

export const removeColor = (text: string): string => text.replace(NOTE_COLOR, '$1').replace(ACTOR_COLOR, '$1').replace(ARROW_COLOR, '$1');

/** Any other included file or macro may add messages, so its line is listed as unchecked. */
export const STYLE_DIRECTIVE_PATTERN = /^!(?:theme |pragma |include\w* .*(?:style|theme|skin))/i;
const CONTROL_DIRECTIVE = /^!(?:if|ifn?def|while|foreach|(?:unquoted )?(?:procedure|function)|definelong)\b/i;

/** Only the preprocessor knows whether, and how often, the lines after such a directive are drawn. */
export function refuseControlDirectives(lines: readonly SourceLine[]): void {
  const directive = lines.find(({ text }) => CONTROL_DIRECTIVE.test(text));
  if (directive !== undefined)
    refuse(directive.line, quote(directive.text), 'a diagram without preprocessor conditions, loops or procedures');
}

/** Rewrites each line of a block comment as a line comment. Text after the end of the block becomes a statement of its own. */
export function splitBlockComments(lines: readonly SourceLine[]): SourceLine[] {
  let isInComment = false;
  return lines.flatMap(({ line, text }) => {
    if (!isInComment && !text.startsWith("/'")) return { line, text: text.replace(/ \/'[^']*'\/$/, '') };
    const [comment = '', ...after] = text.slice(isInComment ? 0 : 2).split("'/");
    isInComment = after.length === 0;
    return [`' ${comment.trim()}`, after.join("'/")].map((part) => ({ line, text: part.trim() }));
  });
}

const NOTE_START_PATTERN = /^[hr]?note (?:over|across|left|right)\b[^:：]*$/i;
export const NOTE_END_PATTERN = /^end ?[hr]?note$/i;

/** Returns the lines between a `note` without a colon and its `end note`. They are text, even if they look like statements. */
export function findNoteBodies(lines: readonly SourceLine[]): ReadonlySet<SourceLine> {
  const bodies: SourceLine[][] = [];
  let body: SourceLine[] | null = null;
  for (const source of lines) {
    if (NOTE_START_PATTERN.test(source.text)) body = [];
    else if (NOTE_END_PATTERN.test(source.text)) {
      bodies.push(body ?? []);
      body = null;
    } else body?.push(source);
  }
  return new Set(bodies.flat());
}

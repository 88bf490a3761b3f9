// Escapes text for pdfLaTeX with the T1 encoding. Any input compiles, and none is interpreted as a command.
import { codePointRowsOf } from './code-point.ts';

/**
 * pdfLaTeX has no glyphs for most non-Latin scripts. Such text is written as `\SynodUnicode{text}{substitute}`, so that users of LuaLaTeX
 * or XeLaTeX can define the macro to print its first argument. `\SynodCode` prints a code point in a box of the size of one character.
 */
export const UNICODE_MACRO_DEFINITION = String.raw`\providecommand{\SynodUnicode}[2]{#2}%
\providecommand{\SynodCode}[2]{\leavevmode\raisebox{-0.1em}{\resizebox{0.95em}{0.9em}{\fboxsep=0.1em\fbox{\ttfamily\vbox{\hbox{#1}\nointerlineskip\kern0.1em\hbox{#2}}}}}\hskip0.05em\relax}`;

const pairs = (table: string): [string, string][] => table.split(' ').map((pair) => [pair[0]!, pair.slice(1)]);

const TEXT_COMMANDS = pairs(
  '\\textbackslash ^textasciicircum ~textasciitilde <textless >textgreater |textbar "textquotedbl \'textquotesingle `textasciigrave',
);
const MATH_COMMANDS = pairs(
  'αalpha βbeta γgamma δdelta εvarepsilon ζzeta ηeta θtheta ιiota κkappa λlambda μmu νnu ξxi πpi ρrho ςvarsigma σsigma τtau υupsilon ' +
    'φvarphi χchi ψpsi ωomega ΓGamma ΔDelta ΘTheta ΛLambda ΞXi ΠPi ΣSigma ΥUpsilon ΦPhi ΨPsi ΩOmega ∅varnothing ≤leq ≥geq ≠neq ≈approx ' +
    '∞infty ∈in ∉notin ∩cap ∪cup ⊆subseteq ⊂subset ∀forall ∃exists ∧wedge ∨vee ⊥bot ⇒Rightarrow ⇔Leftrightarrow ↔leftrightarrow ' +
    '⇧Uparrow ⇄rightleftarrows ✓checkmark ✔checkmark ✕times ✗times ☐square ☑boxtimes ★bigstar ⟨langle ⟩rangle',
);

const ESCAPES: ReadonlyMap<string, string> = new Map([
  ...[...'#$%&_{}'].map((c): [string, string] => [c, `\\${c}`]),
  // Braces prevent ligatures such as `--`, and keep `[` from starting an optional argument.
  ...[...'[]*-,'].map((c): [string, string] => [c, `{${c}}`]),
  ...TEXT_COMMANDS.map(([c, name]): [string, string] => [c, `\\${name}{}`]),
  ...MATH_COMMANDS.map(([c, name]): [string, string] => [c, `\\ensuremath{\\${name}}`]),
  ...pairs('οo ΑA ΒB ΕE ΖZ ΗH ΙI ΚK ΜM ΝN ΟO ΡP ΤT ΧX −\\ensuremath{-}'),
]);

/** Cyrillic is transliterated as in ISO 9, which has one character for each letter, so that different words stay different. */
const TRANSLITERATION: ReadonlyMap<string, string> = new Map(
  pairs('аa бb вv гg ґġ дd еe ёë єê жž зz иi іì їï йj јĵ кk лl мm нn оo пp рr сs тt уu фf хh цc чč шš щŝ ъ” ыy ь’ эè юû яâ'),
);

/** The accent command for each combining mark. A ring stands in for the Vietnamese hook. */
const ACCENTS: ReadonlyMap<string, string> = new Map(
  pairs('\u0300` \u0301\' \u0302^ \u0303~ \u0304= \u0306u \u0307. \u0308" \u0309r \u030ar \u030cv \u0323d \u0327c \u0331b'),
);
const MATH_ACCENTS: ReadonlyMap<string, string> = new Map(pairs('\u0300grave \u0301acute \u0308ddot'));
const HORN = '\u031b';

/** Characters that LaTeX's UTF-8 input defines for the T1 and TS1 encodings. */
const SUPPORTED = /^(?![ĦħĸĿŀŉŦŧſ])[ -~\u00a0-\u017fȘșȚț–—‘’‚“”„†‡•…‰‹›€™←↑→↓]$/u;
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Variation_Selector}]/gu;

const escapeCharacter = (c: string): string | undefined => ESCAPES.get(c) ?? (SUPPORTED.test(c) ? c : undefined);

/** A capital hard or soft sign is bold, because its substitute has no capital. */
function transliterate(c: string): string | undefined {
  const latin = TRANSLITERATION.get(c.toLowerCase());
  if (latin === undefined || c === c.toLowerCase()) return latin;
  return latin === latin.toUpperCase() ? `\\textbf{${latin}}` : latin.toUpperCase();
}

/** Greek letters are math symbols, which need math accents. */
function addAccent(text: string, mark: string): string {
  const mathAccent = text.startsWith('\\ensuremath') ? MATH_ACCENTS.get(mark) : undefined;
  return mathAccent === undefined ? `\\${ACCENTS.get(mark)}{${text}}` : `\\ensuremath{\\${mathAccent}{${text}}}`;
}

/** Returns an approximation of the character that keeps its marks, or undefined if there is none. */
function approximate(c: string): string | undefined {
  let text = '';
  let suffix = '';
  // TeX cannot put an accent above a letter that already has one below.
  for (const part of c.normalize('NFKD').replace(/([\u0323\u0327])(.+)/u, '$2$1')) {
    const base = transliterate(part) ?? escapeCharacter(part);
    if (part === HORN) suffix = '’';
    else if (ACCENTS.has(part) && text.trim() !== '') text = addAccent(text, part);
    else if (base === undefined) return undefined;
    else text += base;
  }
  return text + suffix;
}

const substitute = (c: string): string => transliterate(c) ?? approximate(c) ?? `\\SynodCode{${codePointRowsOf(c).join('}{')}}`;

/** TeX limits the length of an input line. */
const MAX_CHARACTERS_PER_LINE = 500;

/** Escapes one line of text. Line breaks become spaces. */
export function escapeLatex(text: string): string {
  const characters = [
    ...text
      .replaceAll(/[^\S\u00a0]/gu, ' ')
      .replaceAll(INVISIBLE, '')
      .normalize('NFC'),
  ];
  const lines: string[] = [];
  for (let i = 0; i < characters.length; i += MAX_CHARACTERS_PER_LINE)
    lines.push(escapeCharacters(characters.slice(i, i + MAX_CHARACTERS_PER_LINE)));
  return lines.join('%\n{}');
}

function escapeCharacters(characters: readonly string[]): string {
  let escaped = '';
  let unsupported: string[] = [];
  for (const [i, c] of [...characters, ''].entries()) {
    // A comma needs braces only before another comma.
    const known = c === '' || (c === ',' && characters[i + 1] !== ',') ? c : escapeCharacter(c);
    if (known === undefined) unsupported.push(c);
    else {
      if (unsupported.length > 0) escaped += `\\SynodUnicode{${unsupported.join('')}}{${unsupported.map(substitute).join('')}}`;
      unsupported = [];
      escaped += known;
    }
  }
  return escaped;
}

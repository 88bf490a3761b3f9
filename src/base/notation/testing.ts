import { NOTATION_CHOICES, type Notation } from './notation.ts';

export const COURSE_NOTATION: Notation = { names: 'S1', ballots: '2.5', values: 'plain', words: 'proposal' };

const DEFAULT_NAME = /(?<![\w=])n\d+(?![\w=])|\d\.S\d|(?<![\w=-])v=(?!\S+ if )/;
/** The pre-vote and ballot leader election are names of methods, and a rule switch such as `vote-before-sync` is an identifier. */
const DEFAULT_WORD = /(?<![\w=-])(ballots?(?! leader| election)|vote[sd]?|voting|voters?)(?![\w=-])/i;

/** The names of rule switches, stored records, and a remark about etcd. */
const KEPT_WORDS =
  /Vote before sync|Reuse ballot|Adopt any vote|Forget vote ballot|Vote keeps promise|^\{"type":.*|vote in a Raft election/g;

/** Code, lessons, the specification, the list of Raft's scenarios and past announcements keep their words. */
export const KEPT_ELEMENTS = 'script, style, textarea, code, .lesson-markdown, .rule, .scenarios [aria-label*="Raft"], [role=log]';

/** Returns the texts that are not in `COURSE_NOTATION`. Raft keeps its words. */
export const findDefaultNotation = (texts: Iterable<string>, protocol = 'multi-paxos'): string[] =>
  [...new Set(texts)].filter(
    (text) => DEFAULT_NAME.test(text) || (protocol === 'multi-paxos' && DEFAULT_WORD.test(text.replace(KEPT_WORDS, ''))),
  );

/** Every combination of the choices, with each kind of names. */
export const listNotations = (): Notation[] =>
  ['n1', 'A', 'Ann,Bob'].flatMap((names) =>
    NOTATION_CHOICES.ballots.flatMap((ballots) =>
      NOTATION_CHOICES.values.flatMap((values) => NOTATION_CHOICES.words.map((words) => ({ names, ballots, values, words }))),
    ),
  );

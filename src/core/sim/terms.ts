// Protocol terminology. Shared text is written once in Multi-Paxos terms and translated here.
import type { ProtocolName } from './config.ts';

/** Translates a string, or the literal parts of a tagged template. Interpolated values, such as user data, are not translated. */
export type TermTranslator = (text: string | TemplateStringsArray, ...values: readonly (string | number)[]) => string;

export const PROTOCOL_TITLES: Readonly<Record<ProtocolName, string>> = { 'multi-paxos': 'Multi-Paxos', raft: 'Raft' };

/** Keys are lowercase, and longer phrases must precede their parts. A phrase that maps to itself is protected from translation. */
const RAFT_TRANSLATIONS: Readonly<Record<string, string>> = {
  'a prepare, a leader, the first accept': 'an election starts, or is won',
  'what it had promised and voted is': 'its term, its vote and its log are',
  'and must take over what they report': 'and gets them only if its log is not behind',
  'what it would promise': 'votes and entries',
  'its vote and': 'its vote and',
  '1 slot': '1 entry',
  'votes wait': 'entries wait',
  'promises and votes': 'votes and confirmations',
  'has promised ballot': 'has reached term',
  'promises a ballot': 'votes for a candidate',
  'has voted in slot': 'stores an entry at index',
  'casts a vote': 'stores an entry',
  'has voted for': 'stores',
  'votes for a command, in a ballot': 'stores a command of a term',
  'in a slot': 'at an index',
  'open slot': 'open entry',
  'has promised nothing': 'in no term yet',
  'has promised': 'in term',
  'have promised': 'have voted for it',
  'with promise': 'in term',
  'its vote does not count': 'its vote does not count',
  'slots filled with a no-op': 'no-ops that began a term',
  'vote in': 'of term',
  'would promise': 'would vote for it',
  'pre-vote': 'pre-vote',
  'for 2t': 'for T',
  'whose ballot': 'which term',
  'its vote for': 'its copy of',
  'voted for': 'stores',
  'in slot': 'at index',
  'a slot': 'an entry',
  'next slot': 'next entry',
  'in phase 1': 'for elections',
  'in phase 2': 'for replication',
  'phase 1': 'election',
  'phase 2': 'replication',
  slots: 'entries',
  slot: 'index',
  ballot: 'term',
  chosen: 'committed',
  promised: 'term',
  promises: 'votes',
  promise: 'vote',
  voted: 'stored',
  votes: 'copies',
  vote: 'copy',
  checkpoints: 'snapshots',
  checkpoint: 'snapshot',
  cp: 'snap',
  q3: 'RR2',
  paxos: 'raft',
};

function translator(words: Readonly<Record<string, string>>): (text: string) => string {
  const pattern = new RegExp(`\\b(?:${Object.keys(words).join('|')})\\b`, 'gi');
  return (text) =>
    text.replace(pattern, (found) => {
      const other = words[found.toLowerCase()]!;
      return /^[A-Z]/.test(found) ? other[0]!.toUpperCase() + other.slice(1) : other;
    });
}

const makeTerms =
  (translate: (text: string) => string): TermTranslator =>
  (text, ...values) =>
    typeof text === 'string' ? translate(text) : text.map((part, i) => `${translate(part)}${values[i] ?? ''}`).join('');

const TERMS: Readonly<Record<ProtocolName, TermTranslator>> = {
  'multi-paxos': makeTerms((text) => text),
  raft: makeTerms(translator(RAFT_TRANSLATIONS)),
};

/** Returns the translator for a configuration or frame part. Data from engine 3 has no protocol and uses Multi-Paxos. */
export const termTranslatorFor = (of?: { readonly protocol?: ProtocolName }): TermTranslator => TERMS[of?.protocol ?? 'multi-paxos'];

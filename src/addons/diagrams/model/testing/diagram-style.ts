// Writes a random diagram as text. A style changes its names, numbers and spellings, but not its meaning.
import { pickRandom, randomBelow, shuffled, type RandomStream } from '../../../../base/index.ts';
import { NO_OP, type DrawnArrow, type DrawnMessage, type RandomDiagram, type Vote } from './random-diagram.ts';

/** In a template, B is a ballot, S a slot, V a value, and R the reported votes. */
interface Spellings {
  readonly Prepare: string;
  readonly Promise: string;
  readonly vote: string;
  readonly noVote: string;
  readonly Accept: string;
  readonly Accepted: string;
}

export interface DiagramStyle {
  readonly servers: readonly string[];
  readonly proposers: readonly string[];
  /** The no-op comes first. */
  readonly values: readonly string[];
  readonly quotesValues: boolean;
  readonly slotShift: number;
  readonly ballotShift: number;
  readonly hasBallotPairs: boolean;
  readonly spellings: Spellings;
  readonly dialect: 'plain' | 'mermaid' | 'aliases';
  /** A line before the arrow of that index. */
  readonly insertion: { readonly index: number; readonly kind: 'heartbeat' | 'note'; readonly text: string } | null;
}

const SERVERS = [
  ['S1', 'S2', 'S3', 'S4', 'S5'],
  ['Oslo', 'Lima', 'Kyiv', 'Bern', 'Rome'],
  ['Node1', 'Node2', 'Node3', 'Node4', 'Node5'],
  ['A', 'B', 'C', 'D', 'E'],
  ['北京', '上海', '东京', '首尔', '大阪'],
  ['Анна', 'Борис', 'Вера', 'Глеб', 'Дина'],
];
const PROPOSERS = [
  ['P1', 'P2', 'P3'],
  ['Proposer1', 'Proposer2', 'Proposer3'],
];
const NO_OPS = ['no-op', 'noop', 'NOOP', 'No–Op', 'no_op', 'nop', '∅', '空操作'];
const VALUES = [
  'red blue green tea milk rum gold pink plum'.split(' '),
  'cmd_1 cmd_2 v_1 v_2 x:=1 x:=2 y=3 z=4 c7'.split(' '),
  'Käse чай 蓝色 café 红色 空调 لبن お茶 γάλα'.split(' '),
  ['deposit-100-eur', 'withdraw-20-usd', 'transfer_to_bob', 'SET k 5', 'pay the rent', 'add to cart', 'commit', 'abort', 'login'],
  'X Y Z W U T K G H'.split(' '),
];
/** These are values only in quotes. */
const QUOTED_VALUES = ['none', 'own value', 'a, b', 'old', 'v', 'lost', 'Reject', '?', 'slot 9'];

const ONE_VALUE_SPELLINGS = {
  Prepare: ['Prepare(B)', 'PREPARE n=B', '1a(B)'],
  Promise: ['Promise(B, R)', 'PrepareOK(B, R)'],
  vote: ['accepted=(B, V)', 'B, V'],
  noVote: ['none', '⊥'],
  Accept: ['Accept(B, V)', 'Accept!(B, V)', 'Accept ballot=B, value=V', '2a(B, V)'],
  Accepted: ['Accepted(B, V)', 'Accepted(B)', 'Ack(B)'],
};
const LOG_SPELLINGS = {
  Prepare: ['Prepare(B)', 'Prepare(ballot B)', 'Prepare(epoch=B)', 'Prepare(view=B)'],
  Promise: ['Promise(B, R)', 'Promise(B, [R])', 'Promise(B, accepted={R})'],
  vote: ['slot S: (B, V)', 'S: (B, V)', 'slot S=(B, V)', '(slot=S, ballot=B, value=V)'],
  noVote: ['none', '⊥'],
  Accept: [
    'Accept(B, slot=S, V)',
    'Accept(ballot B, slot S, V)',
    'Accept(round=B, index=S, value=V)',
    'Accept(B, entry S, V)',
    'Accept(B, log[S] = V)',
  ],
  Accepted: ['Accepted(B, slot=S)', 'Ack(B, slot=S, V)', 'OK(ballot=B, instance=S)'],
};
const HEARTBEATS = ['Heartbeat', 'heartbeat(commit=1)', 'Ping', '心跳'];
const NOTES = ['isolated', 'cut off', 'network split', '断网了', 'getrennt', 'отключён', 'lunch break'];

const STRAY_WORDS = ['Discuss', 'Why', 'Homework', 'Lösung', 'Ответ', '讨论'];

const chooseSpellings = (options: typeof LOG_SPELLINGS, choose: (each: readonly string[]) => string): Spellings => ({
  Prepare: choose(options.Prepare),
  Promise: choose(options.Promise),
  vote: choose(options.vote),
  noVote: choose(options.noVote),
  Accept: choose(options.Accept),
  Accepted: choose(options.Accepted),
});

function spellingsOf({ slotCount, mistake }: RandomDiagram): typeof LOG_SPELLINGS {
  if (slotCount === 0) return ONE_VALUE_SPELLINGS;
  // Only a Prepare with the same ballot tells which number is the slot. With one slot, this spelling gets the answers about a log.
  const canOmitKeys = slotCount > 1 && mistake !== 'old ballot';
  return canOmitKeys ? { ...LOG_SPELLINGS, Accept: [...LOG_SPELLINGS.Accept, 'Accept(B, S, V)'] } : LOG_SPELLINGS;
}

export const plainStyleOf = (diagram: RandomDiagram): DiagramStyle => ({
  servers: SERVERS[0]!,
  proposers: PROPOSERS[0]!,
  values: [NO_OPS[0]!, ...VALUES[0]!, 'fig'],
  quotesValues: false,
  slotShift: 0,
  ballotShift: 0,
  hasBallotPairs: false,
  spellings: chooseSpellings(spellingsOf(diagram), (each) => each[0]!),
  dialect: 'plain',
  insertion: null,
});

/** Changes each aspect of the plain style with a chance of one half. */
export function makeRandomStyle(diagram: RandomDiagram, random: RandomStream): DiagramStyle {
  const pick = <T>(options: readonly T[]): T => (randomBelow(random, 2) === 0 ? options[0]! : pickRandom(random, options));
  const quotesValues = randomBelow(random, 5) === 0;
  const values = shuffled(random, quotesValues ? pickRandom(random, [QUOTED_VALUES, ...VALUES]) : pickRandom(random, VALUES));
  const index = randomBelow(random, diagram.arrows.length);
  const heartbeat = { index, kind: 'heartbeat', text: pickRandom(random, HEARTBEATS) } as const;
  return {
    servers: pick(SERVERS),
    proposers: pick(PROPOSERS),
    values: [pickRandom(random, NO_OPS), ...values, 'fig'],
    quotesValues,
    slotShift: pick([0, -1, 6, 40, 999_999_998]),
    ballotShift: pick([0, 1, 6, 100]),
    hasBallotPairs: randomBelow(random, 6) === 0,
    spellings: chooseSpellings(spellingsOf(diagram), pick),
    dialect: pick(['plain', 'mermaid', 'aliases']),
    insertion: randomBelow(random, 2) === 0 ? heartbeat : null,
  };
}

export const withRandomNote = (style: DiagramStyle, { arrows }: RandomDiagram, random: RandomStream): DiagramStyle => ({
  ...style,
  insertion: { index: randomBelow(random, arrows.length), kind: 'note', text: pickRandom(random, NOTES) },
});

function writeLabel(message: DrawnMessage, style: DiagramStyle): string {
  const { spellings } = style;
  const fill = (template: string, { ballot, slot = 0, value = NO_OP }: Pick<Vote, 'ballot'> & Partial<Vote>, votes = ''): string => {
    const round = ballot + style.ballotShift;
    const fields = {
      B: style.hasBallotPairs ? `(${round},1)` : String(round),
      S: String(slot + style.slotShift),
      V: style.quotesValues && value !== NO_OP ? `"${style.values[value]!}"` : style.values[value]!,
      R: votes,
    };
    return template.replace(/\b[BSVR]\b/g, (name) => fields[name as keyof typeof fields]);
  };
  if (message.type !== 'Promise') return fill(spellings[message.type], message);
  if (message.votes.length === 0) return fill('Promise(B, R)', message, spellings.noVote);
  return fill(spellings.Promise, message, message.votes.map((vote) => fill(spellings.vote, vote)).join(', '));
}

export interface WrittenDiagram {
  readonly text: string;
  /** The line of each arrow. */
  readonly lines: readonly number[];
}

export function writeDiagram({ acceptorCount, arrows }: RandomDiagram, style: DiagramStyle): WrittenDiagram {
  const { dialect, insertion } = style;
  const nameOf = (actor: number): string => (actor < acceptorCount ? style.servers[actor]! : style.proposers[actor - acceptorCount]!);
  const idOf = (actor: number): string => (dialect === 'aliases' ? `x${'qwrtyzkj'[actor]!}` : nameOf(actor));
  const writeArrow = ({ from, to, isLost }: Omit<DrawnArrow, 'message'>, label: string): string =>
    `${idOf(from)} ${isLost ? '-x' : '->>'} ${idOf(to)}: ${label}`;
  const actors = [...new Set([...Array(acceptorCount).keys(), ...arrows.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b);
  const text = dialect === 'plain' ? [] : ['sequenceDiagram', ...actors.map((actor) => `participant ${idOf(actor)} as ${nameOf(actor)}`)];
  const lines = arrows.map((arrow, index) => {
    if (insertion?.index === index)
      text.push(
        insertion.kind === 'note'
          ? `Note over ${idOf(arrow.from)}: ${insertion.text}`
          : writeArrow({ ...arrow, isLost: false }, insertion.text),
      );
    return text.push(writeArrow(arrow, writeLabel(arrow.message, style)));
  });
  return { text: text.join('\n'), lines };
}

/** Writes the requests that each acceptor receives in slot 1. A server receives its own when it first sends them. */
export function writeRows({ acceptorCount, arrows }: RandomDiagram, style: DiagramStyle): string {
  const rows = style.servers.slice(0, acceptorCount).map((name, acceptor) => {
    const received = arrows.filter(({ from, to, isLost }) => from === acceptor || (to === acceptor && !isLost));
    const events = received.flatMap(({ message }) => {
      if (message.type === 'Prepare') return `p${message.ballot}`;
      return message.type === 'Accept' && message.slot === 1 ? `a${message.ballot}x${message.value}` : [];
    });
    return `${name}: ${[...new Set(events)].join(' ') || '-'}`;
  });
  return rows.join('\n');
}

export const pickStrayWord = (random: RandomStream): string => pickRandom(random, STRAY_WORDS);

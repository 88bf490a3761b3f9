import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier, samplesByTier } from '../../../../base/tier-testing.ts';
import { loadMermaid, type MermaidSequence } from '../../../../core/trace/exports/mermaid-testing.ts';
import { answerLines, sequenceOf } from '../solve/testing.ts';
import { parseDiagramText } from './diagram-lines.ts';
import { readDiagram } from './diagram.ts';
import { LifelineList } from './lifeline-list.ts';
import { readSequence } from './read-sequence.ts';
import { ReadingLog } from './reading-log.ts';
import { printEvent } from './testing.ts';

const pick = (words: string): fc.Arbitrary<string> => fc.constantFrom(...words.split('¦'));
const concat = (...parts: (string | fc.Arbitrary<string>)[]): fc.Arbitrary<string> =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part))).map((texts) => texts.join(''));

const word = fc.oneof(
  pick("P1¦p1¦P_1¦A¦192.0.2.1¦eu/west¦R&D¦🐱¦节点甲¦node-a¦DC2-1¦Alto¦ending¦Notes¦[x]¦'q¦*¦a=b¦hide¦_n¦$s¦n#1"),
  concat(pick('k¦é¦7q¦~'), fc.string({ unit: pick("z¦9¦.¦_¦-z¦!¦?¦'¦=¦→¦{¦]"), maxLength: 4 })),
);
const name = fc.oneof(word, word, pick('Database 1¦Group 2¦entity B¦Node (west)¦Tom and Jerry¦P 1'));
const space = pick('¦¦ ¦\t');
const label = pick('Prepare(1)¦ Accept(1, X) ¦¦a: b¦x -> y¦end¦值¦50% done');
const arrowHead = pick(
  String.raw`->¦-->¦->>¦-->>¦-x¦--x¦-X¦-)¦--)¦<<->>¦<<-->>¦-|\¦--|\¦-|/¦--|/¦-\\¦--\\¦-//¦--//¦/|-¦/|--¦\|-¦\|--¦//-¦//--¦\\-¦\\--`,
);
const decoratedHead = fc.oneof(arrowHead, concat(arrowHead, pick('+¦()')), concat('()', arrowHead));
const separator = pick('\n¦\n  ¦\r\n¦\n\n¦;¦; ¦;\n¦ # a; b->>c: d\n¦\n%% a->>b: c; end\n');
/** After a name with a hyphen or a slash, Mermaid takes the start of some arrows for part of the name. */
const sender = concat(name, space, decoratedHead).filter((text) => !/(-[az1]|west).*(\(\)[^)]|[/\\]\|?-)/.test(text));
const arrow = concat(sender, space, name, space, ':', label, separator);
const note = concat(pick('Note over ¦note left of ¦NOTE right of ¦Note over A,'), pick('A¦R&D¦Group 2'), ':', label, separator);
const participant = concat(pick('participant ¦actor ¦Participant '), word, pick('¦ as Some one¦ as a->b: c¦@{ "alias": "Store" }'), '\n');
const layout = pick('autonumber\n¦autonumber 10 5\n¦# remark\n¦% remark\n¦%%{init: {\n"theme": "dark"\n}}%%\n');
const condition = concat(pick('¦ enough¦[majority]¦(n > 1)¦: yes¦ A->>B: x¦多数'), separator);

function statements(depth: number): fc.Arbitrary<string> {
  const choices = [arrow, arrow, arrow, note, participant, layout];
  if (depth > 0) {
    const body = concat(condition, statements(depth - 1));
    const branched = fc.oneof(
      concat('alt', body, 'else', body),
      concat('par', body, 'and', body),
      concat('critical', body, 'option', body),
    );
    const single = concat(pick('loop¦opt¦Alt¦break¦critical¦rect¦par_over'), body);
    choices.push(concat(fc.oneof(branched, single), pick('end¦END'), separator));
  }
  return fc.array(fc.oneof(...choices), { maxLength: 2 + 2 * depth }).map((lines) => lines.join(''));
}

function outlineByMermaid(diagram: MermaidSequence): string[] {
  const actors = [...diagram.getActors().values()].map((actor) => `${actor.name} as ${actor.description}`);
  const lines = diagram.getMessages().flatMap(({ type, from, to, message }) => {
    const typeName = Object.keys(diagram.LINETYPE).find((key) => diagram.LINETYPE[key] === type)!;
    if (/^(ACTIVE|AUTONUMBER|CENTRAL)/.test(typeName)) return [];
    if (typeName === 'NOTE') return `note ${from} ${to}: ${message}`;
    const keyword = /.*(?=_START)|(?<=_)(END|ELSE|AND|OPTION)$/.exec(typeName)?.[0];
    if (keyword !== undefined) return keyword.toLowerCase();
    const head = typeName.includes('CROSS') ? 'cross' : typeName.includes('BIDIRECTIONAL') ? 'double' : 'single';
    return typeName.includes('REVERSE') ? `${to} ${head} ${from}: ${message}` : `${from} ${head} ${to}: ${message}`;
  });
  return [...actors.sort(), ...lines];
}

function outlineBySynod(text: string): string[] {
  const log = new ReadingLog();
  const written = parseDiagramText(text, log);
  const list = new LifelineList(written, log);
  const lines = written.statements.flatMap((each) => {
    const ids = (names: string): string[] => list.resolve(names, each.source).map(({ id }) => id);
    if (each.kind === 'arrow') return `${ids(each.from).join()} ${each.head} ${ids(each.to).join()}: ${each.label.trim()}`;
    if (each.kind === 'note') return `note ${ids(each.over)[0]!} ${ids(each.over).at(-1)!}: ${each.label.trim()}`;
    return 'keyword' in each ? each.keyword : each.kind === 'end' ? 'end' : [];
  });
  const actors = readDiagram(text, log).lifelines.map((lifeline) => `${lifeline.id} as ${lifeline.label}`);
  return [...actors.sort(), ...lines];
}

for (const { size, tags, expectsVariety } of samplesByTier({ slow: 40, soak: 2_000 }))
  it(`finds the same actors, arrows and blocks as Mermaid in ${size} random diagrams`, { tags }, async () => {
    const mermaid = loadMermaid();
    await mermaid.parse('sequenceDiagram');
    let validCount = 0;
    const compare = async (text: string): Promise<void> => {
      const parsed = await mermaid.mermaidAPI.getDiagramFromText(text).catch(() => null);
      if (parsed === null) return;
      validCount++;
      expect(outlineBySynod(text)).toEqual(outlineByMermaid(parsed.db));
    };
    await fc.assert(fc.property(concat('sequenceDiagram', separator, statements(2)), compare), { numRuns: size });
    if (expectsVariety) expect(validCount).toBeGreaterThan(0.8 * size);
  });

for (const { size, tags } of samplesByTier({ slow: 100, soak: 500 }))
  it(`reads or refuses any mixture of Mermaid’s tokens (${size} texts)`, { tags }, async () => {
    const token = fc.oneof(
      name,
      arrowHead,
      separator,
      arrow,
      pick(':¦#¦@{¦}¦%%{¦$$¦\\¦,¦alt¦else¦end¦participant ¦ as ¦Note over ¦#999999;'),
    );
    const check = (tokens: string[]): void => {
      expect(() => readSequence(`sequenceDiagram\n${tokens.join('')}`)).not.toThrow();
    };
    await fc.assert(fc.property(fc.array(token), check), { numRuns: size });
  });

/** P2 must propose X. */
const twoBallots = (value: string): string => `sequenceDiagram
P1->>A1: Prepare(1)
P1->>A2: Prepare(1)
P1->>A1: Accept(1, X)
P1->>A2: Accept(1, X)
A1->>P1: Accepted(1, X)
P2->>A2: Prepare(2)
P2->>A3: Prepare(2)
A2->>P2: Promise(2, accepted=(1, X))
A3->>P2: Promise(2, none)
P2->>A3: Accept(2, ${value})`;

const BEFORE_LAST_LINE = /^(?=P2->>A3: Accept)/m;
const SPELLINGS: [string, RegExp, string][] = [
  ...['Database $1', 'Group $1', 'DC1-$1', 'A$1-1', 'eu/n$1', 'R&D $1', '192.0.2.$1', '🐱$1', '$1'].map(
    (actor): [string, RegExp, string] => [`the names ${actor}`, /A(\d)/g, actor],
  ),
  ['an emoji as a name', /A2/g, '🐶'],
  ['two heads', /->>/g, '<<->>'],
  ['reverse half arrows', /(\w+)->>(\w+)/g, '$2/|-$1'],
  ['numbered lines', /^(?=\w\d)/gm, '1. '],
  ['formulas as values', /[XY]/g, '$$$$v_{$&}$$$$'],
  ['formulas as labels', /: (\w+)\((\d)(.*)/g, ': $$$$\\text{$1}($2$3$$$$'],
  ['formulas as ballots', /\((\d)/g, '($$$$n_{$1}$$$$'],
  ['a direction mark', /\)$/, '\u200e)'],
  ['a comment after end', BEFORE_LAST_LINE, 'break no quorum\nNote over P1: gives up\nend # break\n'],
  ['an optional remark', BEFORE_LAST_LINE, 'opt\nNote over P1: picks a number\nend\n'],
  ['a critical block', /.*$/, 'critical\n$&\nend'],
  ['a description', BEFORE_LAST_LINE, 'accDescr {\nA3->>P2: Reject(2)\n}\n'],
  ['settings on several lines', BEFORE_LAST_LINE, 'participant A3@{\n"type": "database"\n}\n'],
];

describe.each([
  ['a valid diagram', ''],
  ['a diagram that Mermaid rejects', '\nNote over P1: waits; and then stops'],
])('%s', (_kind, ending) => {
  eachByTier(
    it,
    { slow: ending === '' ? 'all' : 3 },
    SPELLINGS,
  )('keeps its verdict with %s', (_spelling, pattern, replacement) => {
    const write = (value: string): string[] => [twoBallots(value).replace(pattern, replacement) + ending];
    expect(sequenceOf(write('X')).actors).toHaveLength(5);
    expect(sequenceOf(write('X')).events).toHaveLength(10);
    expect(answerLines(write('X'))[0]!.findings[0]).toMatchObject({ verdict: 'yes' });
    expect(answerLines(write('Y'))[0]!.findings[0]).toMatchObject({ verdict: 'no', rule: 'L3' });
  });
});

it.each([
  ['alt[majority]\nP->>A: Accept(1, X)\nelse[none]\nA->>P: Reject(1)\nend', 'P>A Accept 1 X'],
  ['A<<->>P: Prepare(5) / Promise(5, accepted=(3, X))', 'P>A Prepare 5 | A>P Promise 5 3:X'],
  ['P->>S1 & S2: Prepare #5', 'P>S1 Prepare 5 | P>S2 Prepare 5'],
  ['P->>A1,A2: Prepare(5)\na1 → P: Promise', 'P>A1 Prepare 5 | P>A2 Prepare 5 | A1>P Promise 5 ?'],
  ['participant "The proposer" as P\nloop\nP->>Node-X: Prepare(5)', 'P>NodeX Prepare 5'],
  ['P->>A, B, and C: Prepare #n', 'P>A Prepare n | P>B Prepare n | P>C Prepare n'],
  ['P->>Ann & Bob: Prepare(5)\nAnn->>P: OK', 'P>Ann Prepare 5 | P>Bob Prepare 5 | Ann>P Promise 5 ?'],
  ['Break-even point\nP->>A: Prepare(5)', 'P>A Prepare 5'],
  ['P ->x A: Prepare(5)', 'P>A Prepare 5 lost'],
  ['Par->>A: Prepare(5)\nA crashes', 'Par>A Prepare 5 | A crash'],
  ['Actor 1->>A: Prepare(5; retry)', 'Actor1>A Prepare 5'],
])('reads %j', (body, expected) => {
  const sequence = sequenceOf(['sequenceDiagram', body]);
  expect(sequence.events.map((event) => printEvent(sequence, event)).join(' | ')).toBe(expected);
});

it.each([
  ['a misspelled name', twoBallots('Y').replace('A3->>', 'a3->>')],
  ['an optional message', twoBallots('Y').replace(/.*$/, 'opt\n$&\nend')],
])('leaves a violation undecided if %s may cause it', (_cause, text) => {
  expect(answerLines([text])[0]!.findings[0]!.verdict).toBe('undecided');
});

it('says what it calls an actor whose name has no letters', () => {
  expect(sequenceOf(['sequenceDiagram', 'P->>🐱: Prepare(1)']).assumptions).toContain('“🐱” is called N.');
});

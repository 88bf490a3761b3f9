import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { VALUE_PATTERN } from '../../../../consensus/index.ts';
import type { Sequence } from '../sequence.ts';
import { MAX_SEQUENCE_CHARACTERS, MAX_SEQUENCE_LINES } from './diagram-lines.ts';
import { readSequence } from './read-sequence.ts';
import { printEvent } from './testing.ts';

function read(...lines: string[]): Sequence {
  const result = readSequence(lines.join('\n'));
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function eventsOf(...lines: string[]): string[] {
  const sequence = read(...lines);
  return sequence.events.map((event) => printEvent(sequence, event));
}

const rolesOf = (...lines: string[]): string =>
  read(...lines)
    .actors.map(({ name, role }) => `${name}:${role[0]!}`)
    .join(' ');

const PREPARE = 'P -> A: Prepare(5)';
const ACCEPT = 'P -> A: Accept(5, X)';
const EARLIER = ['Q -> A: Prepare(3)', 'Q -> A: Accept(3, Y)'];

/** Each entry has a reading, and its spellings separated by ` | `. */
function itReads(before: readonly string[], arrow: string, spellings: Readonly<Record<string, string>>): void {
  const cases = Object.entries(spellings).flatMap(([reading, labels]) => labels.split(/ \|\s+/).map((label) => [label, reading]));
  it.each(cases)('reads “%s” as %s', (label, reading) => {
    expect(eventsOf(...before, `${arrow}: ${label}`).at(-1)).toBe(`${arrow.replace(' -> ', '>')} ${reading}`);
  });
}

describe('labels', () => {
  itReads([], 'P -> A', {
    'Prepare 5': `PREPARE 5 | P 5 | Rejected, so Prepare(5) | 1. Prepare(n=5) | Phase 1a: Prepare (ballot: 5) | 1a(5) | Prepare Request [5, ] | prepare #5 | Prepare<5> |
      PrepareRequest{proposalId: 5} | 发送Prepare请求（编号5） | 准备请求(提案编号=5) | Prepare(5)<br/>"May I propose?" | Prepare(slot=1, n=5) |
      Send prepare with proposal number 5 | Prepare(n₁=5) | Prepare(5) - retry after timeout | "Prepare(5)" | <prepare, 5> | Prepare(5, X) |
      Prepare<br/>n=5 | Prepare<br/>(proposal 5) | Phase 1 (Prepare): n=5 | Prepare(proposal #5) | Prepare(5, from=P) | Prepare(Proposal-5)`,
    'Prepare 5.P': 'Prepare((5, P)) | Prepare({5, P}) | Prepare(b=(5,P)) | Prepare 5.P',
    'Prepare n+1': 'Prepare(n + 1)',
    'Prepare N': 'Prepare(N) | Prepare (proposal number N) | Prepare(N > M) | prepare N | Prepare(提案编号N)',
    'Prepare 1': 'prepare | Prepare request | Prepare (Phase 1)',
    'Prepare 5 lost': 'Prepare(5) (lost) | Prepare(5) [dropped] | Prepare(5) ❌ | Prepare(5) 丢失',
  });
  itReads([...EARLIER, PREPARE], 'A -> P', {
    'Promise 5 ?': `Promise | OK | ack(5) | PrepareOK(5) | Promise(5, last_n, last_v) | Promise(5) + last accepted value, if any | Promise/Reject |
      Promise(5, na, va) | Promise (won't accept n < 5) | Promise to reject ballots below 5 | Promise(n) | Promise(5, v or null) | Promise(5) ✓ |
      Promise(5, {Va,Vb}) | Promise(5, prev?) | Promise (no lower ballots) | Promise(5, accepted_value) | Promise (majority) | 承诺不再接受编号小于5的提案 |
      Promise(5, highest accepted proposal) | Promise(5): will not accept anything below 5 | Promise(5, ...) | Promise(5, nessuno)`,
    'Promise 5 none': `Promise(5, null) | Promise(5, ⊥, ⊥) | Promise(null, null) | Promise(5, no prior value) | Promise (nothing accepted yet) |
      Promise(5, 0, nil) | Promise(n=5, accepted=[]) | OK(accepted=none) | Promise(5, -, -) | Promise(5)<br/>no previous value | 尚无提案 |
      Promise(5, 无) | Promise 5, nothing to report | Promise(5, -1, "") | Promise(5, no_accepted_value) | Promise(0, null) | Promise(5, v=∅)`,
    'Promise 5 3:Y': `Promise(5, 3, Y) | Promise(5, Y, 3) | Promise(5, (3, "Y")) | Promise(3, Y) | Promise(5, accepted=(3,'Y')) | Promise(5, Y@3) |
      Promise(n=5, prev_n=3, prev_v=Y) | Promise(5, already accepted Y at n=3) | Promise(5)<br/>previously accepted: (3, Y) | Promise(5, {n:3, v:Y}) |
      Promise(5, accepted: n=3 v=Y) | Promise(5, 已接受[3,Y]) | Promise(5, 3:Y) | OK, accepted (3, Y) | Promise(acceptedProposal=3, acceptedValue=Y) |
      Promise(5, <3,Y>) | Promise(5) + (3, Y) | Promise 5, Y (3) | Promise(rnd=5, vrnd=3, vval=Y) | Promise(5, I accepted "Y" in round 3)`,
    'Promise 5 ?:Y': 'Promise(5, Y) | Promise(5, accepted="Y") | Promise(Y) | Promise(5, value Y) | Promise(5, "Y" already accepted)',
    'Promise 5 2:Z': 'Promise(5, 2, Z) | Promise(5, last=(2, Z))',
    'Reject 5 Prepare ?': 'NACK | Reject(5) | Promise(ok=false) | Prepare rejected | 拒绝 | Reject 编号<8的请求 | No',
    'Reject 5 Prepare 8': 'Nack(8) | Reject(5, 8) | Reject (5 < 8) | Rejected: already promised 8 | ❌ Nack(5, promised=8)',
  });
  itReads([PREPARE], 'P -> A', {
    'Accept 5 X': `Accept!(5,X) | A 5 X | A majority promised, send Accept(5, X) | accept 5 X | Accept(X) | Accept(X, 5) | Propose(n=5, v="X") | 2a(5, X) | Accept Request [5, X] | Commit(5, X) |
      Accept ballot 5 with value X | Accept(n=5 v=X) | Accept(n, X) | 接受请求(编号5, 值X) | Accept(5, X) (not its own Y) | Accept(5, “X”) |
      Accept(5)<br/>value=X | Accept(5, value='X') ← adopted | Accept(slot=1, 5, X) | Accept(5, v=X adopted) | Accept(5, X (adopted))`,
    'Accept 5 ?': 'Accept | Accept(5) | Accept(5, ?) | Accept(5, highest accepted value or own) | Accept(5, v = its own value)',
    'Accept 5 x=1': 'Accept(5, x=1) | Accept(5, "x=1") | Accept(5, value: x=1)',
    'Accept 5 set_x=1': 'Accept(5, set x=1) | Accept(5, v="set x=1")',
    'Accept 5 5': 'Accept(5, 5)',
    'Accept 6 5': 'Accept(6, 5)',
    'Accept 5 yes': 'Accept(5, yes)',
    'Accept 5 lost': 'Accept(5, "lost")',
  });
  itReads([PREPARE, ACCEPT], 'A -> P', {
    'Accepted 5 X': 'Accepted(5, X) | Accepted X | Accept(5, X) | 2b(5, X) | ACK(n=5, v=X)',
    'Accepted 5 ?':
      'Accepted | OK | accept | Accepted(5, value) | Accepted (majority) | Accepted ✅ | accept_ok(5) | Accepted (2/3) | Accepted(ok)',
    'Accepted 5 Z': 'Accepted(5, Z)',
    'Reject 5 Accept ?': 'Nack | Not accepted | Ignored',
  });
  itReads([PREPARE, ACCEPT], 'P -> Learner', {
    'Decided X': 'Decide(X) | Commit(5, X) | Learn X | Value X chosen | Chosen: "X" | Accepted(5, X) | 通知最终决议 = X',
    'Decided ?': 'learn | Notify learners | Broadcast the result',
  });
  itReads([PREPARE, ACCEPT], 'A -> Learner', { 'Accepted 5 X': 'Learn(X) | Accepted(5, X)' });

  it('reads “propose” as the request that has no other name, and states it', () => {
    const lines = ['P -> A: propose(5)', 'A -> P: agree', ACCEPT];
    expect(eventsOf(...lines)).toEqual(['P>A Prepare 5', 'A>P Promise 5 ?', 'P>A Accept 5 X']);
    expect(read(...lines).assumptions).toEqual(['“propose” means Prepare (line 1).', '“agree” means Promise (line 2).']);
  });

  it('identifies a request with an unknown name by its reply', () => {
    const events = eventsOf('P -> A: Ask(5)', 'A -> P: Promise', 'P -> A: Store(5, X)', 'A -> P: Accepted');
    expect(events).toEqual(['P>A Prepare 5', 'A>P Promise 5 ?', 'P>A Accept 5 X', 'A>P Accepted 5 ?']);
  });

  it('leaves a variable open after a promise has reported a value', () => {
    expect(eventsOf(PREPARE, 'A -> P: Promise(5, 3, Y)', 'P -> A: Accept(5, v)').at(-1)).toBe('P>A Accept 5 ?');
  });

  it.each([
    ['10 | 9', '9 10'],
    ['3.5 | 3.1', '3.1 3.5'],
    ['n2 | n1', 'n1 n2'],
    ['n+1 | n', 'n n+1'],
    ['n | m', 'n m'],
    ['n | m < n', 'm n'],
    ['n | n', 'n n′'],
  ])('orders the ballots %s', (written, order) => {
    const { ballots } = read(...written.split(' | ').map((ballot, i) => `P${i} -> A: Prepare(${ballot})`));
    expect(ballots.map(({ label }) => label).join(' ')).toBe(order);
  });
});

describe('syntax', () => {
  it.each(['P->>A:', 'P-->>+A:', 'P-)A:', 'P->>()A:', '2. P → A：', 'A <- P:', '- P => A :', 'P -> A', 'sequenceDiagram; P->>A:'])(
    'reads the arrow %s',
    (arrow) => {
      expect(eventsOf(`${arrow} Prepare(5)`)).toEqual(['P>A Prepare 5']);
    },
  );

  it.each(['A1, A2 and A3', '{A1,A2,A3}', 'A1..A3', 'Acceptors'])('sends to each of %s', (receivers) => {
    expect(eventsOf(`P -> ${receivers}: Prepare(5)`)).toEqual(['P>A1 Prepare 5', 'P>A2 Prepare 5', 'P>A3 Prepare 5']);
  });

  it('reads a diagram in Markdown, and lists the lines that it ignores', () => {
    const sequence = read(
      '# Notes',
      '```mermaid',
      'sequenceDiagram',
      'autonumber',
      '%% a comment',
      PREPARE,
      'Note over P: waits',
      '```',
      ACCEPT,
    );
    expect(sequence.events.map(({ line }) => line)).toEqual([6]);
    expect(sequence.ignoredLines.map(({ line }) => line)).toEqual([1, 5, 7, 9]);
  });

  it('takes one path through the blocks', () => {
    const sequence = read(
      'loop each',
      PREPARE,
      'alt too low',
      'A -> P: Nack',
      'else',
      'A -> P: Promise',
      'end',
      'end',
      'break',
      ACCEPT,
      'end',
    );
    expect(sequence.events.map(({ line }) => line)).toEqual([2, 6]);
    expect(sequence.ignoredLines.map(({ line }) => line)).toEqual([3, 4, 9, 10]);
    expect(sequence.assumptions).toHaveLength(3);
  });
});

describe('actors', () => {
  it('takes only the wanted value from a client', () => {
    const lines = ['actor C as Client', 'participant L as Learner', 'C -> P: Request(tea)', PREPARE, 'P -> C: OK'];
    expect(rolesOf(...lines)).toBe('A:a P:p Learner:l');
    expect(eventsOf(...lines)).toEqual(['P wants tea', 'P>A Prepare 5']);
  });

  it('counts a proposer as an acceptor if it is named like them', () => {
    expect(rolesOf('S3 -> S2, S1: Prepare(5)')).toBe('S1:a S2:a S3:a');
    expect(rolesOf('P1 -> S2, S3: Prepare(5)')).toBe('S2:a S3:a P1:p');
  });

  it('adds the acceptors that a note counts', () => {
    expect(rolesOf(PREPARE, 'Note over P: a majority is 2 of 3')).toBe('A:a B:a C:a P:p');
    expect(rolesOf('participant G as Acceptors (5)', 'P -> G: Prepare(5)')).toBe('A1:a A2:a A3:a A4:a A5:a P:p');
  });
});

describe('faults and notes', () => {
  it.each([
    ['P-xB: Accept(5, X)', 'P>B Accept 5 X lost'],
    ['P -> B: Accept(5, X) | B--xP: no response', 'P>B Accept 5 X lost'],
    ['P -> B: Accept(5, X) | Note over B: message lost', 'P>B Accept 5 X lost'],
    ['P-xB: Accept(5, X) rejected', 'P>B Accept 5 X | B>P Reject 5 Accept ?'],
    ['P -> B: Accept(5, X) (delayed) | B -> P: Nack', 'P>B Accept 5 X delayed | line 3 arrives | B>P Reject 5 Accept ?'],
    ['P -> B: Accept(5, X) (in flight) | P crashes | P -> B: Accept(5, X)', 'P>B Accept 5 X delayed | P crash | line 3 arrives'],
    ['P -> A: Prepare(5) (duplicate)', 'line 1 arrives'],
    ['A: crash | P -> A: Prepare(6) | Note over A: recovers', 'A crash | P>A Prepare 6 lost | A restart'],
    ['Note over P,A: P 宕机 | P -> A: Prepare(6)', 'P crash | P restart | P>A Prepare 6'],
    ['P -> B: Prepare n=5 → Promise', 'P>B Prepare 5 | B>P Promise 5 ?'],
    ['Phase 1a: P -> B: Prepare(5)', 'P>B Prepare 5'],
    ['P -> B: Prepare(5) → Promise(5, none)', 'P>B Prepare 5 | B>P Promise 5 none'],
    ['A rejects it, having promised 8', 'A>P Reject 5 Accept 8'],
    ['A: accepted (5, X)', 'A>P Accepted 5 X'],
    ['Q proposes Y in round 6 | Q -> A: Prepare(6)', 'Q>A Prepare 6'],
    ['Q -> A: Prepare((9, 3)) | A -> Q: Promise((9, 3), last=(7, 1) "tea")', 'Q>A Prepare 9.3 | A>Q Promise 9.3 7.1:tea'],
    ['A reboots', 'A crash | A restart'],
    ['P wants tea', 'P wants tea'],
    ['Note over P: Value "X" is CHOSEN by a majority', 'chosen X'],
    ['Z is chosen', 'chosen Z'],
  ])('reads %s', (lines, events) => {
    expect(eventsOf(PREPARE, ACCEPT, ...lines.split(' | ')).slice(2)).toEqual(events.split(' | '));
  });

  it.each([
    'if P crashes, Q takes over',
    'P fails',
    'restarts with a higher ballot',
    'X is not chosen',
    'X is chosen once B accepts',
    'steps down',
  ])('ignores the note “%s”', (note) => {
    expect(read(PREPARE, ACCEPT, `Note over P: ${note}`).ignoredLines).toHaveLength(1);
  });
});

describe('refusals', () => {
  it.each([
    ['P -> A: hello 7', /^Line 2: .*“P1 -> A2: Prepare\(3\)”/],
    ['P -> A: Promise(5)', /^Line 2: /],
    [`${PREPARE} ${ACCEPT}`, /^Line 2: found a second message/],
    ['Q proposes Y in round 6', /^Line 2: /],
    ['B2 promises 5', /^Line 2: .*“P1 -> A2: Prepare\(3\)”/],
    ['P <<->> A: Accept(5, X)', /^Line 2: /],
    ['P -> A: Accept(5, 1, X)', /^Line 2: .*“Accept\(3, X\)”/],
    [`P crashes\n${ACCEPT}`, /^Line 3: .*has crashed/],
    ['sequenceDiagram\nsequenceDiagram', /^Line 3: found a second diagram/],
  ])('refuses %s', (lines, error) => {
    expect(() => read(PREPARE, lines)).toThrow(error);
  });

  it('has limits', { tags: ['slow'] }, () => {
    const lines = Array<string>(MAX_SEQUENCE_LINES).fill(PREPARE);
    expect(read(...lines).events).toHaveLength(MAX_SEQUENCE_LINES);
    expect(() => read(...lines, PREPARE)).toThrow('at most 1000 lines');
    expect(() => read('x'.repeat(MAX_SEQUENCE_CHARACTERS + 1))).toThrow('at most 100000');
  });
});

for (const { size, tags, expectsVariety } of samplesByTier({ slow: 150, soak: 1000 }))
  it(`refuses any text, or reads it as a well-formed sequence that accounts for every arrow (${size} texts)`, { tags }, async () => {
    const pick = (words: string): fc.Arbitrary<string> => fc.constantFrom(...words.split('|'));
    const name = pick('P|Q|A|B|Acceptors|Client|Learner|S1|S2');
    const token = fc.oneof(
      {
        weight: 9,
        arbitrary: pick('(|)|, |1|2|3.1|n|n\'|X|"Y"|"|v=|null|accepted=| (lost)| (in flight)| (duplicate)| delayed| rejected|<br/>|值'),
      },
      fc.string({ unit: 'grapheme', maxLength: 2 }),
    );
    const tail = fc.oneof(
      pick('|(1)|(2, X)'),
      fc.array(token, { maxLength: 7 }).map((tokens) => tokens.join('')),
    );
    const arrow = fc.tuple(name, pick('->>|-x| -> '), name, pick(': Prepare|: Promise|: Accept|: Accepted|: Nack|: Learn|: Propose'), tail);
    const note = fc.tuple(pick('Note over '), name, pick(': crashes|: restarts|: wants |: X is chosen|: lost|: 5 acceptors'), tail);
    const line = fc.oneof(
      { weight: 6, arbitrary: arrow },
      { weight: 2, arbitrary: note },
      fc.tuple(pick('alt|else|end|loop|par|opt|A rejects|P proposes X')),
    );
    let readCount = 0;
    const check = (lines: string[][]): void => {
      const result = readSequence(lines.map((parts) => parts.join('')).join('\n'));
      if (!result.ok) return;
      readCount++;
      const { actors, events, ignoredLines, assumptions } = result.value;
      expect(new Set(actors.map((actor) => actor.name)).size).toBe(actors.length);
      const down = new Set<number>();
      for (const event of events) {
        expect(printEvent(result.value, event)).not.toContain('undefined');
        if (event.kind === 'restart') expect(down.delete(event.actor)).toBe(true);
        if (event.kind === 'crash') expect(down.size).toBe(down.add(event.actor).size - 1);
        if (event.kind !== 'message') continue;
        const { from, to, message, delivery } = event;
        expect(down.has(from) || (down.has(to) && delivery === 'immediate')).toBe(false);
        if ('value' in message) expect(message.value ?? 'open').toMatch(VALUE_PATTERN);
        if (message.type !== 'Decided')
          expect(actors[message.type === 'Prepare' || message.type === 'Accept' ? to : from]!.role).toBe('acceptor');
      }
      const explained = assumptions.map((sentence) => Number(/^Line (\d+) means/.exec(sentence)?.[1]));
      const accounted = [...explained, ...[...events, ...ignoredLines].map((source) => source.line)];
      lines.forEach((parts, i) => parts.length === 5 && expect(accounted).toContain(i + 1));
    };
    await fc.assert(fc.property(fc.array(line, { maxLength: 10 }), check), { numRuns: size });
    if (expectsVariety) expect(readCount).toBeGreaterThan(0.3 * size);
  });

it.each([
  ['Note over P: P crashes, although everyone agreed', 'a crash or restart'],
  ['Note over P: 2 of 3 accepted', 'the number of acceptors'],
])('lists “%s” as partly read', (note, fact) => {
  const { assumptions, uncheckedLines } = read(PREPARE, note);
  expect(assumptions).toContain(`A note is read only for ${fact}, and the rest is not checked (line 2).`);
  expect(uncheckedLines).toEqual([2]);
});

it('reads “majority accepts X” as a choice only if X has one ballot', () => {
  const [accept, note] = ['P -> A: Accept(5, X)', 'Note over A: A majority accepts X'];
  expect(eventsOf(PREPARE, accept, note)).toContain('chosen X');
  expect(eventsOf(PREPARE, accept, 'Q -> B: Accept(6, X)', note)).not.toContain('chosen X');
});

it('reads a pair without its own parentheses as a ballot', () => {
  expect(eventsOf('P -> A: Prepare(4, 2)', 'P -> A: Accept(4, 2, X)', 'Q -> A: Prepare(5, 1)', 'A -> Q: Promise(5, 1, 4, 2, X)')).toEqual([
    'P>A Prepare 4.2',
    'P>A Accept 4.2 X',
    'Q>A Prepare 5.1',
    'A>Q Promise 5.1 4.2:X',
  ]);
});

it('ignores prose with an arrow only if it names no actor', () => {
  expect(read(PREPARE, 'enough have promised -> go on').uncheckedLines).toEqual([2]);
  expect(readSequence(`${PREPARE}\nthen A -> P promise`).ok).toBe(false);
});

it('reads Propose and Commit as the two phases', () => {
  expect(eventsOf('P -> A: Propose(5)', 'A -> P: OK', 'P -> A: Commit(5, X)')).toEqual([
    'P>A Prepare 5',
    'A>P Promise 5 ?',
    'P>A Accept 5 X',
  ]);
});

it('does not drop a word after a request that may state its reply', () => {
  expect(read(PREPARE, `${ACCEPT} accepted`).uncheckedLines).toEqual([2]);
});

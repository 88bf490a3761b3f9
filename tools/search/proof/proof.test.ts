import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { formatTerm, parseModel, parseTerms, type Model, type Term } from './model.ts';
import { listObligations } from './obligations.ts';
import { COUNTEREXAMPLES, DISJOINT_QUORUMS, LEGAL_TRACES } from './examples-testing.ts';
import { ENTRIES, MODEL, runTrace, SLOTS } from './structure-testing.ts';

/** A bound helps z3 to find a counterexample. It only adds an assumption, so the counterexample also refutes the unbounded proof. */
const THREE_BALLOTS = parseModel(
  '(axiom three-ballots (exists ((a Ballot) (b Ballot) (c Ballot)) (forall ((v Ballot)) (or (= v a) (= v b) (= v c)))))',
).axioms;

describe('z3', { tags: ['slow'] }, () => {
  let z3: ((script: string) => string) | undefined;

  /** Returns the title and answer of the first obligation that z3 does not prove, among those whose title starts with `prefix`. */
  async function findUnproved(model: Model, prefix = ''): Promise<string | undefined> {
    z3 ??= await (await import('./z3.ts')).loadZ3();
    for (const { title, script } of listObligations(model).filter((obligation) => obligation.title.startsWith(prefix))) {
      const answer = z3(script);
      if (answer !== 'unsat') return `${title}: ${answer}`;
    }
    return undefined;
  }

  it('proves that the invariant is inductive and implies the theorems', { tags: ['soak'] }, async () => {
    expect(listObligations(MODEL).map(({ title }) => title)).toContain('the invariant implies agreement');
    expect(await findUnproved(MODEL)).toBeUndefined();
  });

  it('proves that the invariant implies the theorems', async () => {
    expect(await findUnproved(MODEL, 'the invariant implies')).toBeUndefined();
  });

  eachByTier(
    it,
    { slow: 1 },
    COUNTEREXAMPLES,
  )('refutes the proof if $kind does not require $precondition', async ({ kind, precondition }) => {
    const action = MODEL.actions.find(({ name }) => name === kind)!;
    const weakened = { ...action, preconditions: action.preconditions.filter(({ name }) => name !== precondition) };
    expect(await findUnproved({ ...MODEL, actions: [weakened], axioms: [...MODEL.axioms, ...THREE_BALLOTS] }, `${kind} preserves`)).toMatch(
      /: sat$/,
    );
  });

  eachByTier(it, { slow: 1 }, [
    ['ballots-are-ordered', 'the invariant implies quorums-agree'],
    ['ballots-have-one-owner', 'propose preserves leaders-remember-proposals'],
    ['lsns-are-ordered', 'sync preserves synced-lsns-are-a-prefix'],
    ['slots-are-ordered', 'propose preserves one-configuration-per-slot'],
    ['quorums-intersect', 'propose preserves proposals-are-safe'],
  ])('refutes the proof without the axiom %s', async (axiom, title) => {
    const axioms = MODEL.axioms.filter(({ name }) => name !== axiom);
    expect(await findUnproved({ ...MODEL, axioms }, title)).toBe(`${title}: sat`);
  });

  it('refutes an invariant that is false at first', async () => {
    const { invariants } = parseModel('(invariant wrong (exists ((s Slot) (e Entry)) (chosen s e)))');
    expect(await findUnproved({ ...MODEL, invariants, theorems: [] })).toBe('the invariant holds at first: sat');
  });

  it('refutes that nothing is ever chosen', async () => {
    const { invariants } = parseModel('(invariant wrong (forall ((s Slot) (e Entry)) (not (chosen s e))))');
    expect(await findUnproved({ ...MODEL, invariants, theorems: [] })).toBe('choose preserves wrong: sat');
  });

  it('does not accept a script with an error as proved', async () => {
    const { theorems } = parseModel('(theorem misspelled (forall ((s Slot) (e Entry)) (chozen s e)))');
    expect(await findUnproved({ ...MODEL, invariants: [], theorems }, 'the invariant implies')).toContain('unknown constant chozen');
  });
});

describe('the model', { tags: ['slow'] }, () => {
  it.each(COUNTEREXAMPLES)('violates $theorem if $kind does not require $precondition', ({ kind, precondition, theorem, trace }) => {
    const { state, violated } = runTrace(trace);
    expect([...new Set(violated)]).toEqual([`${kind}: ${precondition}`]);
    expect(state.findViolated(MODEL.theorems.filter(({ name }) => name === theorem))).toEqual([theorem]);
  });

  it('has a legal trace for every action', () => {
    const taken = new Set(LEGAL_TRACES.flatMap(({ trace }) => trace.map(({ kind }) => kind)));
    expect(taken).toEqual(new Set(MODEL.actions.map(({ name }) => name)));
  });

  it('chooses two entries in one slot if quorums do not intersect', () => {
    const { state, violated } = runTrace(DISJOINT_QUORUMS, { alpha: 1, quorum1: 1, quorum2: 1 });
    expect(violated).toEqual([]);
    expect(state.findViolated(MODEL.axioms)).toEqual(['quorums-intersect']);
    expect(state.findViolated(MODEL.theorems.filter(({ name }) => name === 'agreement'))).toEqual(['agreement']);
  });

  it.each(LEGAL_TRACES)('satisfies its axioms and allows that $title', ({ trace, settings, log }) => {
    const { state, violated } = runTrace(trace, settings);
    expect([...state.findViolated(MODEL.axioms), ...violated]).toEqual([]);
    expect(SLOTS.flatMap((slot) => ENTRIES.filter((entry) => state.holds('chosen', slot, entry)))).toEqual(log);
  });
});

describe('a model file', () => {
  it.each([
    ['(theorem a (using a) (p))', 'The proof of a cannot use a.'],
    ['(theorem a (using b) (p)) (theorem b (using a) (p))', 'The proof of a cannot use b.'],
    ['(action act ()) (invariant a (using a.next) (p))', 'The proof of a cannot use a.next.'],
    ['(action act ()) (invariant a (using b.next) (p)) (invariant b (p))', 'The proof of a cannot use b.next.'],
    ['(invariant a (p) (q))', 'Expected one of using, hiding, but found (p).'],
    ['(action act () (require a (p) (q)))', 'Expected one term, but found ((p) (q)).'],
    ['(state p (S)) (action act () (update q (x) (p x)))', 'The state has no relation q with 1 arguments.'],
    ['(invarient a (p))', 'but found (invarient a (p)).'],
    ['(sort S', 'The model lacks a closing parenthesis.'],
  ])('is rejected if it is %s', (text, message) => expect(() => listObligations(parseModel(text))).toThrow(message));

  it('is read as it is written, or rejected with a syntax error', async () => {
    const symbol = fc.constantFrom('sort', 'state', 'define', 'action', 'require', 'update', 'invariant', 'using', 'S', '=>');
    const { term } = fc.letrec<{ term: Term }>((tie) => ({
      term: fc.oneof({ maxDepth: 4 }, symbol, fc.array(tie('term'), { maxLength: 4 })),
    }));
    await fc.assert(
      fc.property(fc.array(term, { maxLength: 2 }), (terms) => {
        const text = terms.map(formatTerm).join(' ; (a comment\n');
        expect(parseTerms(text)).toEqual(terms);
        try {
          parseModel(text);
        } catch (error) {
          expect(error).toBeInstanceOf(SyntaxError);
        }
      }),
    );
  });
});

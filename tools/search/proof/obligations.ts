// Translates a model to its proof obligations. Each is an SMT-LIB script that asserts some assumptions and the negation of a goal, so
// the answer unsat proves the goal.
import {
  formatTerm,
  type Action,
  type Claim,
  type Declaration,
  type Definition,
  type Model,
  type NamedFormula,
  type Term,
} from './model.ts';

export interface Obligation {
  readonly title: string;
  readonly script: string;
}

/** Marks a relation or an invariant in the state after an action. */
const NEXT = '.next';

const assume = (formula: Term): Term => ['assert', formula];

const declare = ({ name, signature }: Declaration): Term =>
  typeof signature === 'string' ? ['declare-const', name, signature] : ['declare-fun', name, signature, 'Bool'];

function define({ name, variables, formula }: Definition, hiding: readonly string[]): Term {
  if (hiding.includes(name.replace(NEXT, ''))) return declare({ name, signature: variables.map(({ sort }) => sort) });
  return ['define-fun', name, variables.map((variable) => [variable.name, variable.sort]), 'Bool', formula];
}

/** Returns the assumptions that a claim uses. They must be among the known claims, which rules out a circular proof. */
function assumeUsedClaims(claim: Claim, known: readonly NamedFormula[]): Term[] {
  return claim.using.map((name) => {
    const used = known.find((other) => other.name === name);
    if (used === undefined) throw new Error(`The proof of ${claim.name} cannot use ${name}.`);
    return assume(used.formula);
  });
}

function writeScript(model: Model, hiding: readonly string[], assumptions: readonly Term[], goal: Term): string {
  const commands: Term[] = [
    ['set-logic', 'UF'],
    ...model.sorts.map((sort) => ['declare-sort', sort, '0']),
    ...[...model.fixed, ...model.state].map(declare),
    ...model.definitions.map((definition) => define(definition, hiding)),
    ...model.axioms.map(({ formula }) => assume(formula)),
    ...assumptions,
    assume(['not', goal]),
    ['check-sat'],
  ];
  return commands.map(formatTerm).join('\n');
}

/** The invariant holds in the initial state. */
function initiation(model: Model): Obligation {
  const emptyRelations = model.state.map(({ name, signature }) => {
    const sorts = [signature].flat();
    return assume(['forall', sorts.map((sort, i) => [`x${i}`, sort]), ['not', [name, ...sorts.map((_, i) => `x${i}`)]]]);
  });
  const invariant = ['and', ...model.invariants.map(({ formula }) => formula)];
  return { title: 'the invariant holds at first', script: writeScript(model, [], emptyRelations, invariant) };
}

/** If the whole invariant holds before the action, each of its parts holds afterwards. A part that reads nothing changed needs no proof. */
function consecution(model: Model, action: Action): Obligation[] {
  const changed = new Set(action.updates.map(({ name }) => name));
  const readsChanged = (term: Term): boolean => (typeof term === 'string' ? changed.has(term) : term.some(readsChanged));
  const inNextState = (term: Term): Term => (typeof term !== 'string' ? term.map(inNextState) : changed.has(term) ? term + NEXT : term);
  const nextRelations = action.updates.map((update) => ({ ...update, name: update.name + NEXT }));
  for (const { name, variables, formula } of model.definitions) {
    if (!readsChanged(formula)) continue;
    changed.add(name);
    nextRelations.push({ name: name + NEXT, variables, formula: inNextState(formula) });
  }
  const nextInvariants = model.invariants.map(({ name, formula }) => ({ name: name + NEXT, formula: inNextState(formula) }));

  return model.invariants.flatMap((invariant, i) => {
    const used = assumeUsedClaims(invariant, [...model.invariants, ...model.theorems, ...nextInvariants.slice(0, i)]);
    if (!readsChanged(invariant.formula)) return [];
    const assumptions = [
      ...action.parameters.map(declare),
      ...action.preconditions.map(({ formula }) => assume(formula)),
      ...nextRelations.map((relation) => define(relation, invariant.hiding)),
      assume(invariant.formula),
      ...used,
    ];
    const script = writeScript(model, invariant.hiding, assumptions, inNextState(invariant.formula));
    return { title: `${action.name} preserves ${invariant.name}`, script };
  });
}

/** The invariant and the earlier theorems imply a theorem. */
function implication(model: Model, theorem: Claim, index: number): Obligation {
  const assumptions = assumeUsedClaims(theorem, [...model.invariants, ...model.theorems.slice(0, index)]);
  return { title: `the invariant implies ${theorem.name}`, script: writeScript(model, theorem.hiding, assumptions, theorem.formula) };
}

export const listObligations = (model: Model): Obligation[] => [
  initiation(model),
  ...model.actions.flatMap((action) => consecution(model, action)),
  ...model.theorems.map((theorem, i) => implication(model, theorem, i)),
];

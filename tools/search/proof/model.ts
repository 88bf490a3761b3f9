// Reads a model: a transition system with an inductive invariant. Its formulas are SMT-LIB terms, inside these forms:
//
//   (sort NAME)
//   (fixed NAME SORT) or (fixed NAME (SORT…))       a constant or a relation that never changes
//   (state NAME (SORT…))                            a relation that is empty at first
//   (define NAME ((VARIABLE SORT)…) FORMULA)        an abbreviation
//   (action NAME (PARAMETER…) CLAUSE…)              a parameter is (NAME SORT), or (NAME (SORT…)) for a relation
//     (require NAME FORMULA)                        a precondition
//     (update STATE (VARIABLE…) FORMULA)            the relation's next value, in terms of the current state
//   (axiom NAME FORMULA)
//   (invariant NAME HINT… FORMULA)
//   (theorem NAME HINT… FORMULA)                    a consequence of the invariants and of earlier theorems
//     (using NAME…), (hiding NAME…)                 the hints; see Claim
import { readFileSync } from 'node:fs';

export type Term = string | readonly Term[];

/** A constant has a sort. A relation has a list of sorts. */
export interface Declaration {
  readonly name: string;
  readonly signature: string | readonly string[];
}

export interface Variable {
  readonly name: string;
  readonly sort: string;
}

export interface NamedFormula {
  readonly name: string;
  readonly formula: Term;
}

export interface Definition extends NamedFormula {
  readonly variables: readonly Variable[];
}

/** An invariant or a theorem. */
export interface Claim extends NamedFormula {
  /** The names of the other claims that its proof assumes. */
  readonly using: readonly string[];
  /** The names of the definitions that its proof does not expand. */
  readonly hiding: readonly string[];
}

export interface Action {
  readonly name: string;
  readonly parameters: readonly Declaration[];
  readonly preconditions: readonly NamedFormula[];
  readonly updates: readonly Definition[];
}

export interface Model {
  readonly sorts: readonly string[];
  readonly fixed: readonly Declaration[];
  readonly state: readonly Declaration[];
  readonly definitions: readonly Definition[];
  readonly axioms: readonly NamedFormula[];
  readonly actions: readonly Action[];
  readonly invariants: readonly Claim[];
  readonly theorems: readonly Claim[];
}

export const formatTerm = (term: Term): string => (typeof term === 'string' ? term : `(${term.map(formatTerm).join(' ')})`);

export function parseTerms(text: string): Term[] {
  const parents: Term[][] = [];
  let list: Term[] = [];
  for (const token of text.replace(/;.*/g, '').match(/[()]|[^\s()]+/g) ?? []) {
    if (token === '(') {
      parents.push(list);
      list = [];
    } else if (token === ')') {
      const parent = parents.pop();
      if (parent === undefined) throw new SyntaxError('The model has a closing parenthesis too many.');
      parent.push(list);
      list = parent;
    } else list.push(token);
  }
  if (parents.length > 0) throw new SyntaxError('The model lacks a closing parenthesis.');
  return list;
}

export function asSymbol(term: Term | undefined): string {
  if (typeof term !== 'string') throw new SyntaxError(`Expected a name, but found ${formatTerm(term ?? 'nothing')}.`);
  return term;
}

function asList(term: Term | undefined): readonly Term[] {
  if (typeof term !== 'object') throw new SyntaxError(`Expected a list, but found ${term ?? 'nothing'}.`);
  return term;
}

/** Returns the only term of a list, so that a misplaced parenthesis cannot drop a part of a formula. */
function onlyTerm(terms: readonly Term[]): Term {
  const [term, ...others] = terms;
  if (term === undefined || others.length > 0) throw new SyntaxError(`Expected one term, but found ${formatTerm(terms)}.`);
  return term;
}

export const readVariables = (term: Term | undefined): Variable[] =>
  asList(term)
    .map(asList)
    .map(([name, ...sort]) => ({ name: asSymbol(name), sort: asSymbol(onlyTerm(sort)) }));

function readDeclaration([name, ...rest]: readonly Term[]): Declaration {
  const signature = onlyTerm(rest);
  return { name: asSymbol(name), signature: typeof signature === 'string' ? signature : signature.map(asSymbol) };
}

const readNamedFormula = ([name, ...rest]: readonly Term[]): NamedFormula => ({ name: asSymbol(name), formula: onlyTerm(rest) });

/** Returns a function that gives the arguments of all forms with a keyword. Any other keyword is an error. */
function groupForms<Keyword extends string>(terms: readonly Term[], keywords: readonly Keyword[]): (keyword: Keyword) => Term[][] {
  const forms = terms.map(asList);
  const unknown = forms.find(([head]) => !keywords.some((keyword) => keyword === head));
  if (unknown !== undefined) throw new SyntaxError(`Expected one of ${keywords.join(', ')}, but found ${formatTerm(unknown)}.`);
  return (keyword) => forms.filter(([head]) => head === keyword).map((form) => form.slice(1));
}

function readClaim([name, ...rest]: readonly Term[]): Claim {
  const hints = groupForms(rest.slice(0, -1), ['using', 'hiding']);
  return {
    name: asSymbol(name),
    using: hints('using').flat().map(asSymbol),
    hiding: hints('hiding').flat().map(asSymbol),
    formula: onlyTerm(rest.slice(-1)),
  };
}

function readUpdate([name, variables, ...rest]: readonly Term[], state: readonly Declaration[]): Definition {
  const sorts = state.find((relation) => relation.name === name)?.signature;
  const names = asList(variables).map(asSymbol);
  if (typeof sorts !== 'object' || sorts.length !== names.length) {
    throw new SyntaxError(`The state has no relation ${asSymbol(name)} with ${names.length} arguments.`);
  }
  return { name: asSymbol(name), variables: sorts.map((sort, i) => ({ name: asSymbol(names[i]), sort })), formula: onlyTerm(rest) };
}

function readAction([name, parameters, ...clauses]: readonly Term[], state: readonly Declaration[]): Action {
  const forms = groupForms(clauses, ['require', 'update']);
  return {
    name: asSymbol(name),
    parameters: asList(parameters).map(asList).map(readDeclaration),
    preconditions: forms('require').map(readNamedFormula),
    updates: forms('update').map((form) => readUpdate(form, state)),
  };
}

export function parseModel(text: string): Model {
  const forms = groupForms(parseTerms(text), ['sort', 'fixed', 'state', 'define', 'axiom', 'action', 'invariant', 'theorem']);
  const state = forms('state').map(readDeclaration);
  return {
    sorts: forms('sort').map(onlyTerm).map(asSymbol),
    fixed: forms('fixed').map(readDeclaration),
    state,
    definitions: forms('define').map(([name, variables, ...rest]) => ({
      name: asSymbol(name),
      variables: readVariables(variables),
      formula: onlyTerm(rest),
    })),
    axioms: forms('axiom').map(readNamedFormula),
    actions: forms('action').map((form) => readAction(form, state)),
    invariants: forms('invariant').map(readClaim),
    theorems: forms('theorem').map(readClaim),
  };
}

const readModelFile = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

export const readMultiPaxosModel = (): Model => parseModel(['multi-paxos.sexp', 'multi-paxos-proof.sexp'].map(readModelFile).join('\n'));

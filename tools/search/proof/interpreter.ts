// Executes a model in a finite structure, by evaluating the same formulas that z3 reads.
import { asSymbol, formatTerm, readVariables, type Model, type NamedFormula, type Term, type Variable } from './model.ts';

export type Value = string | number;
export type Relation = (...args: Value[]) => boolean;
type Bindings = Readonly<Record<string, Value | Relation>>;

/** The values of each sort, and the meaning of each fixed symbol. */
export interface Structure {
  readonly sorts: Readonly<Record<string, readonly Value[]>>;
  readonly fixed: Bindings;
}

export interface Step {
  readonly action: string;
  readonly args: Bindings;
}

/** The variables in scope, innermost first. */
type Scope = { readonly name: string; readonly value: Value | Relation; readonly outer: Scope } | undefined;

function bind(outer: Scope, bindings: Iterable<readonly [string, Value | Relation]>): Scope {
  let scope = outer;
  for (const [name, value] of bindings) scope = { name, value, outer: scope };
  return scope;
}

/** An immutable state of a model. */
export class ModelState {
  readonly #model: Model;
  readonly #structure: Structure;
  readonly #relations: ReadonlyMap<string, Relation>;
  readonly #symbols: Map<string, Value | Relation>;

  /** Without relations, creates the initial state. */
  constructor(model: Model, structure: Structure, relations?: ReadonlyMap<string, Relation>) {
    this.#model = model;
    this.#structure = structure;
    this.#relations = relations ?? new Map(model.state.map(({ name }) => [name, () => false]));
    this.#symbols = new Map([...Object.entries(structure.fixed), ...this.#relations]);
    for (const { name, variables, formula } of model.definitions) this.#symbols.set(name, this.#toRelation(variables, formula, undefined));
  }

  /** Evaluates a relation of the state, or a definition. */
  holds(name: string, ...args: Value[]): boolean {
    return this.#relation(name, undefined)(...args);
  }

  /** Returns the names of the formulas that are false in this state. */
  findViolated(formulas: readonly NamedFormula[], args: Bindings = {}): string[] {
    const scope = bind(undefined, Object.entries(args));
    return formulas.filter(({ formula }) => !this.#evaluate(formula, scope)).map(({ name }) => name);
  }

  findViolatedPreconditions(step: Step): string[] {
    return this.findViolated(this.#findAction(step).preconditions, step.args);
  }

  /** Returns the state after a step, whether or not the step is legal. */
  after(step: Step): ModelState {
    const scope = bind(undefined, Object.entries(step.args));
    const relations = new Map(this.#relations);
    for (const { name, variables, formula } of this.#findAction(step).updates) {
      relations.set(name, this.#toRelation(variables, formula, scope));
    }
    return new ModelState(this.#model, this.#structure, relations);
  }

  #findAction(step: Step): Model['actions'][number] {
    const action = this.#model.actions.find(({ name }) => name === step.action);
    if (action === undefined) throw new Error(`The model has no action ${step.action}.`);
    return action;
  }

  /** The relation is evaluated on demand, and remembers its results. */
  #toRelation(variables: readonly Variable[], formula: Term, outer: Scope): Relation {
    const results = new Map<string, boolean>();
    return (...args) => {
      const key = args.join();
      let result = results.get(key);
      if (result === undefined) {
        const bindings = args.map((value, i) => [asSymbol(variables[i]?.name), value] as const);
        result = this.#evaluate(formula, bind(outer, bindings));
        results.set(key, result);
      }
      return result;
    };
  }

  #lookUp(name: string, scope: Scope): Value | Relation | undefined {
    if (scope === undefined) return this.#symbols.get(name);
    return scope.name === name ? scope.value : this.#lookUp(name, scope.outer);
  }

  #relation(name: string, scope: Scope): Relation {
    const relation = this.#lookUp(name, scope);
    if (typeof relation !== 'function') throw new Error(`${name} is not a relation.`);
    return relation;
  }

  #value(term: Term, scope: Scope): Value {
    const value = this.#lookUp(asSymbol(term), scope);
    if (value === undefined || typeof value === 'function') throw new Error(`${formatTerm(term)} has no value.`);
    return value;
  }

  /** Whether the formula has the wanted truth value for some values of the variables. */
  #search([variable, ...others]: readonly Variable[], formula: Term | undefined, wanted: boolean, outer: Scope): boolean {
    if (variable === undefined) return this.#evaluate(formula, outer) === wanted;
    const values = this.#structure.sorts[variable.sort];
    if (values === undefined) throw new Error(`The structure has no sort ${variable.sort}.`);
    return values.some((value) => this.#search(others, formula, wanted, { name: variable.name, value, outer }));
  }

  #evaluate(formula: Term | undefined, scope: Scope): boolean {
    if (typeof formula !== 'object') throw new Error(`Expected a formula, but found ${formula ?? 'nothing'}.`);
    const operator = asSymbol(formula[0]);
    const operands = formula.slice(1);
    const isTrue = (operand: Term | undefined): boolean => this.#evaluate(operand, scope);
    switch (operator) {
      case 'not':
        return !isTrue(operands[0]);
      case 'and':
        return operands.every(isTrue);
      case 'or':
        return operands.some(isTrue);
      case '=>':
        return !operands.slice(0, -1).every(isTrue) || isTrue(operands.at(-1));
      case 'ite':
        return isTrue(operands[isTrue(operands[0]) ? 1 : 2]);
      case '=':
        return new Set(operands.map((operand) => this.#value(operand, scope))).size === 1;
      case 'exists':
        return this.#search(readVariables(operands[0]), operands[1], true, scope);
      case 'forall':
        return !this.#search(readVariables(operands[0]), operands[1], false, scope);
      default:
        return this.#relation(operator, scope)(...operands.map((operand) => this.#value(operand, scope)));
    }
  }
}

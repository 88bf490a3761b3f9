// The JavaScript that repeats a call inside QuickJS to observe it. The harness runs it like any rule, so ordinary calls pay nothing for it.
import { toProgramExpression } from './harness.ts';
import { MAX_PRINTED_LINE_LENGTH, MAX_PRINTED_LINES, MAX_STATEMENTS } from './limits.ts';

/** The object whose methods the expressions of watched-expressions.ts call. */
export const WATCHER_NAME = '$synodWatch';

/** What happened at a watched expression. */
export interface ExpressionObservation {
  /** An index of the watched expressions. */
  readonly index: number;
  /** The type of the value that the expression used. `node` and `argument` are objects that Synod passed to the rule. */
  readonly type: 'node' | 'argument' | 'array' | 'Set' | 'Map' | 'object' | 'function' | 'string' | 'number' | 'boolean';
  /** That value, formatted. */
  readonly value: string;
  /** The names of its fields and methods, separated by spaces. */
  readonly fields: string;
}

export interface RawInspection {
  readonly printed: readonly string[];
  readonly omittedLines: number;
  readonly observations: readonly ExpressionObservation[];
}

const FORMAT_VALUE = `const format = (value, depth = 3) => {
  if (typeof value === 'string') return "'" + value.slice(0, ${MAX_PRINTED_LINE_LENGTH}) + "'";
  if (typeof value === 'function') return '[function]';
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
  if (depth === 0) return '…';
  const nested = (item) => format(item, depth - 1);
  const list = (items, formatItem) => {
    let text = '';
    for (const item of items) {
      if (text.length > ${MAX_PRINTED_LINE_LENGTH}) break;
      text += (text === '' ? '' : ', ') + formatItem(item);
    }
    return text;
  };
  const braces = (text) => (text === '' ? '{}' : '{ ' + text + ' }');
  if (Array.isArray(value)) return '[' + list(value, nested) + ']';
  if (value instanceof Set) return 'Set ' + braces(list(value, nested));
  if (value instanceof Map) return 'Map ' + braces(list(value, ([key, item]) => nested(key) + ' => ' + nested(item)));
  const fields = Object.entries(Object.getOwnPropertyDescriptors(value));
  return braces(list(fields, ([key, field]) => key + ': ' + (field.get ? '[getter]' : nested(field.value))));
};`;

const CREATE_CONSOLE = `const createConsole = (report) => {
  const print = (...values) => {
    if (report.printed.length === ${MAX_PRINTED_LINES}) return void report.omittedLines++;
    for (const line of values.map((value) => (typeof value === 'string' ? value : format(value))).join(' ').split('\\n')) {
      if (report.printed.length === ${MAX_PRINTED_LINES}) report.omittedLines++;
      else report.printed.push(line.length > ${MAX_PRINTED_LINE_LENGTH} ? line.slice(0, ${MAX_PRINTED_LINE_LENGTH - 1}) + '…' : line);
    }
  };
  const assert = (condition, ...values) => (condition ? undefined : print('Assertion failed:', ...values));
  return Object.freeze({ ...Object.fromEntries(Object.keys(console).map((name) => [name, print])), assert });
};`;

// A pattern in a parameter list has no expression for its object. The prototype of the arguments therefore records each missing read.
const CREATE_WATCHER = `const createWatcher = (report, args, roundsDown) => {
  let lastMiss = null;
  const argumentPrototype = new Proxy({}, { get: (target, key, object) => ((lastMiss = { key, object }), target[key]) });
  const markArguments = (value) => {
    if (typeof value !== 'object' || value === null) return;
    Object.values(value).forEach(markArguments);
    if (!Array.isArray(value)) Object.setPrototypeOf(value, argumentPrototype);
  };
  markArguments(args);
  const typeOf = (value) => {
    if (Object.getPrototypeOf(value) === argumentPrototype) return 'promised' in value ? 'node' : 'argument';
    return Array.isArray(value) ? 'array' : value instanceof Set ? 'Set' : value instanceof Map ? 'Map' : typeof value;
  };
  const observed = new Set();
  const observe = (index, value) => {
    if (observed.has(index)) return;
    observed.add(index);
    const owner = ['array', 'Set', 'Map'].includes(typeOf(value)) ? Object.getPrototypeOf(value) : value;
    report.observations.push({ index, type: typeOf(value), value: format(value), fields: Object.getOwnPropertyNames(owner).join(' ') });
  };
  const observeIf = (matches) => (index, value) => {
    if (matches(value)) observe(index, value);
    return value;
  };
  const searchedItems = new Map();
  return {
    array: observeIf(Array.isArray),
    emptyArray: observeIf((value) => Array.isArray(value) && value.length === 0),
    number: observeIf((value) => typeof value === 'number'),
    read(index, key, object) {
      if (object !== null && object !== undefined && !(key in Object(object))) observe(index, object);
      return object;
    },
    absent(index, key) {
      if (lastMiss?.key === key) observe(index, lastMiss.object);
    },
    item: (index, item) => (searchedItems.set(index, item), item),
    search(index, list) {
      const item = searchedItems.get(index);
      // An array with holes, or with items of another type, is probably a table that is indexed on purpose.
      const isList = Array.isArray(list) && list.findIndex((each) => typeof each !== typeof item) === -1;
      const isContained = isList ? list.includes(item) : list instanceof Set || list instanceof Map ? list.has(item) : null;
      if (isContained !== null && isContained !== item in list) observe(index, list);
      return list;
    },
    half(index, half) {
      if (typeof half !== 'number' || half % 1 !== 0.5) return half;
      report.fraction ??= { index, type: 'number', value: String(half), fields: '' };
      return roundsDown ? Math.floor(half) : half;
    },
  };
};`;

/**
 * Creates a script with one rule, `inspect(result, name, argumentsJson)`, which writes a `RawInspection` to `result`.
 * It counts statements itself, so that the output of an endless loop is kept. A fraction is reported only if rounding it reverses the result.
 */
export const createInspectionScript = (instrumented: string, ruleName: string): string => `'use strict';
((createProgram) => (_, provided) => {
  ${FORMAT_VALUE}
  ${CREATE_CONSOLE}
  ${CREATE_WATCHER}
  const run = (name, args, roundsDown) => {
    const report = { printed: [], omittedLines: 0, observations: [] };
    let statements = 0;
    const count = () => {
      if (++statements > ${MAX_STATEMENTS}) throw null;
    };
    try {
      const rule = createProgram(createConsole(report), createWatcher(report, args, roundsDown))(count, provided)[name];
      report.returned = rule(...args);
    } catch {}
    return report;
  };
  return {
    inspect(result, name, json) {
      const { returned, fraction, ...report } = run(name, JSON.parse(json), false);
      if (fraction && returned === false && run(name, JSON.parse(json), true).returned === true) report.observations.push(fraction);
      Object.assign(result, report);
    },
  };
})((console, ${WATCHER_NAME}) => ${toProgramExpression(instrumented, [ruleName])})`;

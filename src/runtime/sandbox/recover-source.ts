// Recovers the code that compiles from a half-written draft. Nothing is repaired: a statement is kept as written, or omitted.
import { RuleCodeError, type RecoveredSource, type RuleFailure } from '../../consensus/rule-code.ts';
import { compileRules } from '../../consensus/rule-sandbox.ts';
import { MAX_SOURCE_LENGTH } from './limits.ts';
import { normalizeSource } from './parse-source.ts';
import { keepSpans, splitSource, type SourcePart } from './split-source.ts';

/** The sandbox must be loaded. */
export function recoverSource(draft: string): RecoveredSource {
  const draftFailure = findCompileFailure(draft);
  if (draftFailure === null) return { source: draft, omitted: [] };
  const nothing: RecoveredSource = { source: '', omitted: [{ name: null, failure: draftFailure }] };
  if (draft.length > MAX_SOURCE_LENGTH) return nothing;

  const text = normalizeSource(draft);
  const parts = splitSource(text) ?? [];
  const kept: SourcePart[] = [];
  const failures = new Map<SourcePart, RuleFailure>();
  for (const part of parts.toSorted((a, b) => Number(b.isHoisted) - Number(a.isHoisted))) {
    const failure = part.failure ?? findCompileFailure(keepSpans(text, [...kept, part]));
    // A later function replaces an earlier one of the same name, even if only the earlier one compiles.
    const isReplaced = parts.some(({ isHoisted, name, start }) => isHoisted && name === part.name && start > part.start);
    if (failure !== null) failures.set(part, failure);
    else if (!isReplaced) kept.push(part);
  }
  const omitted = parts.filter((part) => failures.has(part)).map((part) => ({ name: part.name, failure: failures.get(part)! }));
  return omitted.length === 0 ? nothing : { source: keepSpans(text, kept), omitted };
}

function findCompileFailure(source: string): RuleFailure | null {
  try {
    compileRules(source);
    return null;
  } catch (error) {
    if (!(error instanceof RuleCodeError)) throw error;
    return error.failure;
  }
}

// Protocol comparisons for `npm run measure`: the reports of the "Compare" dialog, as Markdown.
import { ok, refuse, type Result } from '../src/base/result.ts';
import { compare } from '../src/features/compare/model/compare.ts';
import { TOPICS } from '../src/features/compare/model/comparison.ts';
import { otherEngine, readComparison } from '../src/features/compare/model/links.ts';
import { reportAsMarkdown } from '../src/features/compare/model/markdown.ts';
import { drain } from '../src/core/history/searching.ts';

/** Runs the comparison given by a topic name or link, and returns its report. */
export function comparisonText(asked: string): Result<string> {
  const params = new URLSearchParams(TOPICS.some((t) => t === asked) ? { compare: asked } : asked.slice(asked.indexOf('#') + 1));
  if (!params.has('compare')) return refuse(`Found “${asked}”; expected ${TOPICS.join(', ')}, or a link copied in Compare.`);
  const comparison = readComparison(params);
  if (!comparison.ok) return comparison;
  const report = drain(compare(comparison.value));
  return report.ok ? ok(`${reportAsMarkdown(comparison.value, report.value)}${otherEngine(params) ?? ''}`) : report;
}

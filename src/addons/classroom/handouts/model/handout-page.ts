// The self-contained HTML page of a handout, laid out for A4 and Letter.
import { escapeXml } from '../../../../core/view/drawing/to-svg.ts';

const STYLE = `
@page { margin: 16mm; }
* { box-sizing: border-box; }
body { max-width: 180mm; margin: 0 auto; padding: 8mm; overflow-wrap: break-word; color: #141922; background: #fff; font: 11pt/1.45 Inter, system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif; }
h1 { margin: 0 0 2mm; font-size: 18pt; line-height: 1.2; }
h2 { margin: 7mm 0 2mm; font-size: 13pt; break-after: avoid; }
h3, h4 { margin: 4mm 0 1mm; font-size: 11pt; break-after: avoid; }
p { margin: 0 0 2mm; }
ul, ol { margin: 0 0 3mm; padding-left: 6mm; }
li { margin-bottom: 1mm; break-inside: avoid; }
code { font: 0.95em 'JetBrains Mono', Consolas, Menlo, 'DejaVu Sans Mono', monospace; }
img { display: block; }
.worksheet { font-size: 9.5pt; line-height: 1.3; }
.worksheet h2 { margin: 5mm 0 1mm; font-size: 10pt; }
.question { break-inside: avoid; }
.prompt { display: flex; flex-flow: row-reverse wrap; gap: 2mm 5mm; align-items: flex-start; justify-content: center; }
.prompt > div { flex: 1 1 60mm; min-width: 0; }
.lesson + .lesson, .one-per-page .question + .question { break-before: page; }
.blanks { display: flex; align-items: flex-end; gap: 2mm; height: 7mm; margin: 0; }
.blanks span { flex: 1; border-bottom: 0.2mm solid #5a6473; }
.blanks + .note { margin-top: 3mm; }
.ask { font-weight: 600; }
.options { margin: 0; padding: 0; list-style: none; }
.options li { display: flex; gap: 2mm; }
.options span { min-width: 0; }
.options li::before { content: ''; flex: none; width: 3mm; height: 3mm; margin-top: 0.6mm; border: 0.25mm solid #141922; }
.facts { display: grid; grid-template-columns: 32mm minmax(0, 1fr); gap: 1mm 4mm; margin: 3mm 0; }
.facts dt { color: #5a6473; }
.facts dd { margin: 0; }
.note { color: #5a6473; }
@media print { body { padding: 0; } a::after { content: ' (' attr(href) ')'; overflow-wrap: anywhere; } }
@media screen { .lesson + .lesson { margin-top: 12mm; padding-top: 8mm; border-top: 0.3mm solid #d8dde4; } }
`;

export function* generateHandoutPage(title: string, body: Iterable<string>): Generator<string> {
  yield `<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta name="viewport" content="width=device-width, initial-scale=1">\n<title>${escapeXml(title)}</title>\n<style>${STYLE}</style>\n</head>\n<body>\n`;
  yield* body;
  yield '</body>\n</html>\n';
}

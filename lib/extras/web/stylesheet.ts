/** The styles that every page shares. Each tone has a text color and a `-soft` background that it's legible on. */
export const stylesheet = `
:root {
  color-scheme: light dark;
  --background: #f6f7f9; --surface: #fff; --text: #1b1f27; --muted: #566070; --line: #dce0e7; --strong-line: #8791a1;
  --accent: #2456c9; --accent-soft: #e9effd; --good: #17692f; --good-soft: #e3f5e8;
  --bad: #b3231b; --bad-soft: #fdebe9; --warn: #7d5200; --warn-soft: #fdf2d7;
  --mono: ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace;
}
@media screen and (prefers-color-scheme: dark) {
  :root {
    --background: #0f1217; --surface: #181c24; --text: #e3e7ee; --muted: #9ea8b7; --line: #2d3440; --strong-line: #6b7687;
    --accent: #8ab0ff; --accent-soft: #1c2946; --good: #72d991; --good-soft: #152e20;
    --bad: #ff948b; --bad-soft: #3a1d1d; --warn: #ecc05c; --warn-soft: #342a12;
  }
}
* { box-sizing: border-box; }
body {
  margin: 0; background: var(--background); color: var(--text); overflow-wrap: break-word;
  font: 1rem/1.5 system-ui, -apple-system, 'Segoe UI', Roboto, sans-serif;
}
main { margin: 0 auto; padding: 2rem clamp(.75rem, 3vw, 2rem) 4rem; max-width: 80rem; }
h1, h2, h3, h4 { line-height: 1.25; margin: 0 0 .5rem; }
h1 { font-size: clamp(1.5rem, 4vw, 2.125rem); letter-spacing: -.02em; }
h2 { font-size: 1.25rem; } h3, h4 { font-size: 1rem; }
p { margin: 0 0 .5rem; }
a { color: var(--accent); }
code, pre, kbd { font-family: var(--mono); font-size: .875em; }
button, select { font: inherit; color: inherit; }
button, summary { cursor: pointer; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: .375rem .625rem; border-bottom: 1px solid var(--line); }
thead th { color: var(--muted); font-size: .8125rem; font-weight: 600; }
.eyebrow { color: var(--muted); font-size: .75rem; font-weight: 600; letter-spacing: .08em; text-transform: uppercase; }
.card { min-width: 0; padding: 1rem clamp(.75rem, 2vw, 1.25rem); background: var(--surface);
  border: 1px solid var(--line); border-radius: .75rem; }
.scroll { position: relative; overflow: auto; }
/* A phone hides its scrollbars. A scroll timeline is active only if there's something to scroll. */
.scroll::before { content: 'Scroll sideways for more ↔' / ''; display: block; position: sticky; left: 0; height: 0; overflow: hidden;
  color: var(--muted); font-size: .8125rem; animation: reveal; animation-timeline: scroll(inline); }
@keyframes reveal { from, to { height: 1.5rem; } }
.muted { color: var(--muted); } .good { color: var(--good); } .bad { color: var(--bad); }
.warn { color: var(--warn); } .accent { color: var(--accent); }
.badge { display: inline-block; padding: .0625rem .5rem; border-radius: 1rem; background: var(--background);
  font-size: .8125rem; font-weight: 600; white-space: nowrap; }
.badge.good { background: var(--good-soft); } .badge.bad { background: var(--bad-soft); } .badge.warn { background: var(--warn-soft); }
@media print {
  :root { --background: #fff; font-size: 10pt; print-color-adjust: exact; }
  main { max-width: none; padding: 0; }
  .scroll.scroll { max-height: none; overflow: visible; }
}
`

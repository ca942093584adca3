export const reportStyles = `
:root {
  color-scheme: light dark;
  --background: #fff; --text: #1c2026; --muted: #5d6673; --line: #d6dbe2;
  --red: #b3261e; --green: #1a7431; --yellow: #8a5a00; --cyan: #0b6684; --magenta: #8f2d9c;
}
@media screen and (prefers-color-scheme: dark) {
  :root {
    --background: #16191f; --text: #dfe3ea; --muted: #98a2b0; --line: #353b45;
    --red: #ff8a80; --green: #7ee787; --yellow: #e9b949; --cyan: #6cc7e8; --magenta: #d2a8ff;
  }
}
* { box-sizing: border-box; }
body {
  margin: 0 auto; padding: 1.5rem 1rem 4rem; max-width: 86ch;
  background: var(--background); color: var(--text);
  font: 1rem/1.5 ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace;
  overflow-wrap: anywhere;
}
h1 { font-size: 1.5rem; } h2 { font-size: 1.25rem; } h3 { font-size: 1rem; }
h1, h2, h3 { line-height: 1.25; margin: 1.5rem 0 .5rem; }
section { border-top: 1px solid var(--line); margin-top: 2rem; }
p { margin: 0 0 .5rem; }
a { color: var(--cyan); }
.line {
  margin: 0 0 0 calc((var(--indent) + var(--hang)) * 1ch); text-indent: calc(var(--hang) * -1ch); white-space: pre-wrap;
}
.part { margin-top: 1rem; }
pre { margin: .75rem 0; font: inherit; line-height: 1.25; overflow-x: auto; }
i { font-style: normal; }
pre i { display: inline-block; width: 1ch; height: 1.25em; vertical-align: top; }
b { font-weight: normal; }
.ansi-bold { font-weight: bold; }
.ansi-dim { color: var(--muted); }
.ansi-red { color: var(--red); } .ansi-green { color: var(--green); }
.ansi-yellow { color: var(--yellow); } .ansi-cyan { color: var(--cyan); }
.ansi-magenta { color: var(--magenta); }
.ansi-reverse { background: var(--text); color: var(--background); }
ol { padding-left: 3ch; }
button {
  font: inherit; color: inherit; background: none; border: 0; border-left: 3px solid transparent;
  padding: .1rem .5rem; text-align: left; vertical-align: top; cursor: pointer; white-space: pre-wrap;
}
button:hover { text-decoration: underline; }
button[aria-current=step] { border-color: var(--cyan); font-weight: bold; }
:focus-visible { outline: 2px solid var(--cyan); outline-offset: 2px; }
.moment { border: 1px solid var(--line); border-radius: .5rem; padding: .75rem 1ch; margin: 1rem 0; }
label { display: flex; gap: 1ch; }
input { flex: 1; min-width: 0; accent-color: var(--cyan); }
output { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.messages { position: relative; max-height: 30rem; overflow-y: auto; }
.later { opacity: .45; } .fresh { font-weight: bold; }
.w42 { display: none; }
table { display: block; overflow-x: auto; border-collapse: collapse; white-space: nowrap; }
td a { display: block; text-decoration: none; } summary { cursor: pointer; font-weight: bold; }
th, td { text-align: left; padding: .2rem 1ch; border-bottom: 1px solid var(--line); }
@media screen and (max-width: 52rem) {
  body { font-size: min(1rem, calc((100vw - 2rem) / 27.5)); }
  .line { margin-left: min(calc(var(--indent) * 1ch), 5ch); text-indent: 0; }
  .w76 { display: none; } .w42 { display: block; }
}
@media print {
  body { max-width: none; font-size: 9pt; } label { display: none; }
  pre, .messages { max-height: none; overflow: visible; }
  .later { opacity: 1; } section { break-before: page; } section:first-of-type { break-before: avoid; }
}
`

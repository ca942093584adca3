export const classStyles = `
.small { font-size: .875rem; }
.summary, nav { display: flex; flex-wrap: wrap; align-items: center; gap: .375rem .5rem; }
.summary .muted { background: var(--surface); }
nav { column-gap: 1.25rem; margin-bottom: 1.25rem; font-size: .875rem; }

.findings { display: flex; flex-wrap: wrap; column-gap: 1rem; }
.findings > * { margin-bottom: 1rem; }
#mistakes { flex: 3 1 30rem; } #stuck { flex: 1 1 22rem; } #matches { flex: 1 1 100%; }
.groups { margin: 0; padding: 0; list-style: none; }
.groups li {
  display: grid; grid-template-columns: 3.25rem minmax(0, 1fr); gap: .75rem; padding: .625rem 0;
  border-top: 1px solid var(--line); break-inside: avoid;
}
.groups h3, .groups p { margin: 0 0 .125rem; }
.count { color: var(--muted); font-size: .75rem; line-height: 1.2; text-align: center; }
.count strong { display: block; color: var(--bad); font-size: 1.375rem; }
.fix { font-size: .9375rem; }
.names details:not([open]) { display: inline-block; }
.findings summary { color: var(--muted); }
.more-groups > summary { padding: .5rem 0; border-top: 1px solid var(--line); font-weight: 600; }

#results .scroll { max-height: 92vh; scroll-padding: 14rem 0 0 min(12rem, 34vw); }
#results table { border-collapse: separate; border-spacing: 0; font-size: .875rem; }
#results .rotated { width: 100%; }
#results :is(th, td) { padding: .25rem .375rem; text-align: center; white-space: nowrap; }
#results th { background: var(--surface); }
#results tr > :first-child { position: sticky; left: 0; text-align: left; font-weight: normal; border-right: 1px solid var(--line); }
#learners th a { display: block; width: max-content; max-width: min(11rem, 30vw); overflow: hidden; text-overflow: ellipsis; }
#results thead th { position: sticky; top: 0; z-index: 1; padding: 0; vertical-align: bottom; white-space: normal; font-weight: normal; }
#results thead th:first-child { z-index: 2; }
#results button { width: 100%; padding: 0; border: 0; background: none; text-align: inherit; outline-offset: -2px; }
#results button:hover { background: var(--accent-soft); }
.label { display: flex; align-items: center; justify-content: center; gap: .25rem; padding: .375rem; line-height: 1.15; }
th:first-child .label { justify-content: start; }
.label strong { color: var(--text); }
.label > span { max-width: 10rem; }
.rotated th + th .label { flex-direction: column; padding-inline: .125rem; }
/* The size is explicit because browsers misjudge the width of wrapped vertical text in a table. */
.rotated .label > span {
  align-content: center; width: 3.5em; height: 16em; font-size: .875em;
  writing-mode: vertical-rl; rotate: 180deg; text-align: left;
}
button .label::after { content: '↕' / ''; }
[aria-sort] .label { color: var(--accent); }
[aria-sort=ascending] button .label::after { content: '↑' / ''; }
[aria-sort=descending] button .label::after { content: '↓' / ''; }
#results #totals :is(th, td) { background: var(--background); font-weight: 600; }
#learners td:not(.total) { padding: 0; border-left: 1px solid var(--surface); border-bottom-color: var(--surface); }
#learners td a { display: block; min-width: 2.25rem; padding: .25rem .125rem; color: inherit; text-decoration: none; }
#learners a { outline-offset: -2px; }
#learners tr:hover :is(th, .total) { background: var(--accent-soft); }
.passed { color: var(--good); background: var(--good-soft); }
.failed { color: var(--bad); background: var(--bad-soft); font-weight: bold; }
.ungraded { color: var(--warn); background: var(--warn-soft); font-weight: bold; }
.missing { color: var(--muted); }

@media screen and (max-width: 40rem) {
  #results .title { position: absolute; width: 1px; height: 1px; overflow: hidden; opacity: 0; }
  #results th + th .label { flex-direction: column; padding-inline: .25rem; }
  .rotated .label > span { width: auto; height: auto; font-size: 1em; writing-mode: initial; rotate: none; }
}
/* Pinned task names would fill most of a phone in landscape. */
@media (max-height: 32rem) {
  #results thead th { top: auto; }
  #results .scroll { max-height: none; scroll-padding-top: 0; }
}
@media print {
  nav, .screen-only, button .label::after { display: none; }
  a { color: inherit; text-decoration: none; }
  .findings { display: block; }
  .card { padding: 0; border: 0; }
  tr { break-inside: avoid; }
  h2 { margin-top: 1rem; break-after: avoid; }
  #results table, #results thead th { font-size: 7pt; }
  .rotated .label > span { width: 2.4em; height: 20em; }
  #results tr > * { position: static !important; }
  #results :is(th, td) { padding-inline: .125rem; }
  #learners td a { min-width: 0; }
  #learners th a { width: auto; max-width: 9rem; white-space: normal; overflow-wrap: anywhere; }
}
`

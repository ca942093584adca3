const layout = `
h1 { margin-bottom: 1.25rem; }
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem; overflow-wrap: anywhere; }
.report + .report { margin-top: 3rem; }
.task { margin: 0; font-size: 1.5rem; }
.columns { display: flex; flex-wrap: wrap; gap: 1rem; }
.columns > * { flex: 1 1 26rem; min-width: 0; }
.columns:empty, .columns > :empty, .legend:empty, p:empty { display: none; }
.panel-head { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: .75rem; }
.panel-head p, .aside, .omissions, details { font-size: .875rem; }
.aside { color: var(--muted); }
.report ul, .scroll ol { margin: 0; padding: 0; list-style: none; }
.report .legend { display: flex; flex-wrap: wrap; gap: .125rem 1rem; margin-top: .5rem; color: var(--muted); font-size: .8125rem; }
.time { color: var(--muted); font-variant-numeric: tabular-nums; white-space: nowrap; text-align: right; }
`

const cards = `
.verdict { border-top: 4px solid var(--bad); } .verdict.passed { border-top-color: var(--good); }
.verdict .columns:not(:has(p, pre)) { display: none; } .verdict h2:not(:has(~ p, ~ * p)) { margin: 0; }
.verdict h2 { margin-bottom: .75rem; } .verdict h3 { font-size: 1.125rem; }
.verdict > p:last-child { margin: 0; }
.lead { white-space: pre-line; }
.cause { align-self: start; padding: .875rem 1rem .5rem; border-radius: .5rem; background: var(--accent-soft); }
.cause h3 { color: var(--accent); }
.command { color: var(--text); user-select: all; }
.frame { margin: .5rem 0; padding: .75rem; border-radius: .5rem; background: var(--background); overflow-x: auto; }
.scroll > .frame { min-width: max-content; }
.debrief { margin-bottom: .5rem; font-size: .875rem; overflow-wrap: normal; }
.debrief :is(th, td) { padding-inline: clamp(.25rem, 1vw, .75rem); } .debrief thead { vertical-align: bottom; }
.debrief tbody th { position: sticky; left: 0; background: var(--surface); font-weight: normal; }
.debrief tbody th div { width: max-content; max-width: 40vw; }
.debrief .right { text-align: right; } .debrief td.right { white-space: nowrap; }
.checks { flex-grow: 4; }
.checks ul { display: grid; grid-template-columns: max-content minmax(0, 1fr); }
.checks ul > li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; column-gap: .75rem;
  align-items: baseline; padding: .5rem 0; border-top: 1px solid var(--line); }
.checks .badge { justify-self: start; } .checks p { margin: 0; }
.columns > .metrics { flex-basis: 16rem; align-self: start; }
.metrics dl, .metrics dd { margin: 0; } .metrics dd { font-weight: 600; font-variant-numeric: tabular-nums; }
.metrics dl div { display: flex; justify-content: space-between; gap: 1rem; padding: .375rem 0; border-top: 1px solid var(--line); }
`

const explanation = `
.explanation { display: grid; grid-template-columns: minmax(0, 1fr); column-gap: 1.5rem; margin: 1rem 0; font-size: .9375rem; }
.explanation > * { grid-column: 1; }
.row { position: relative; display: grid; grid-template-columns: 4.5rem minmax(0, 1fr); column-gap: 1.25rem; padding-right: .5rem; }
.row .time { padding-top: .4375rem; font-size: .8125rem; }
.row input, .unseen { position: absolute; width: 1px; height: 1px; margin: 0; overflow: hidden; opacity: 0; white-space: pre; }
.event { --fill: var(--surface); border-radius: .5rem; background: var(--fill); } .event label { cursor: pointer; }
.event:hover { --fill: var(--background); }
.event:has(:checked) { --fill: var(--accent-soft); box-shadow: inset 3px 0 var(--accent); }
.event:has(:focus-visible) { outline: 2px solid var(--accent); z-index: 1; }
.lanes { container-type: inline-size; position: relative; display: flex; flex-direction: column; align-items: start; gap: .25rem; padding: .375rem 0; }
.lanes > * { position: relative; }
.lanes > .lifeline { position: absolute; inset-block: 0; border-left: 2px solid var(--strong-line); opacity: .5; }
.sentence, .change, .message { padding: 0 .25rem; border-radius: .25rem; background: var(--fill); }
/* Text starts at --x, or is centered on it. The margin wraps it there, and it moves left if a word doesn't fit. */
.sentence, .change { max-width: 100cqw; margin-right: min(var(--x, 0px) + .5rem, 100cqw - 9rem); overflow-wrap: break-word;
  translate: min(var(--x, 0px) + .5rem, 100cqw - 100%); }
.message { translate: clamp(0px, var(--x) - 50%, 100cqw - 100%); font: .8125rem/1.5 var(--mono); text-align: center; }
.message + .arrow { margin-top: -.25rem; padding: 0; } .message.dropped { color: var(--bad); }
.sentence.missing, .sentence.error { color: var(--bad); font-weight: 600; } .sentence.fault { background: var(--warn-soft); color: var(--warn); }
.change { border: 1px solid; color: var(--accent); font: .8125rem/1.5 var(--mono); }
.arrow { margin-bottom: .375rem; padding: 0 .875rem .125rem; border-bottom: 2px solid; font: .8125rem/1.5 var(--mono); text-align: center; }
.arrow::after { content: ''; position: absolute; bottom: -7px; width: 12px; height: 12px;
  background: currentColor; clip-path: polygon(0 0, 100% 50%, 0 100%); }
.arrow.right::after { right: -1px; } .arrow.left::after { left: 0; scale: -1 1; }
.arrow:not(.delivered) { border-bottom-style: dashed; } .arrow.dropped { color: var(--bad); }
.arrow.dropped::before { content: '×'; position: absolute; bottom: -9px; width: 18px; height: 18px;
  background: var(--fill); font: 700 26px/17px system-ui; }
.arrow.dropped.right::before { right: 0; } .arrow.dropped.right::after { right: 18px; }
.arrow.dropped.left::before { left: 2px; } .arrow.dropped.left::after { left: 20px; }
.cells { grid-column: 2; display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); place-items: start; }
.cells > * { margin-left: -.5rem; } .cells .badge { margin-top: .375rem; white-space: normal; }
.excerpt { display: none; order: 1; align-self: start; min-width: 0; margin-top: .75rem; padding: .75rem;
  border-radius: .5rem; background: var(--background); }
.event:has(:checked) + .excerpt { display: block; }
.excerpt h4:not(:first-child) { margin-top: 1rem; }
.excerpt p { margin: .25rem 0; font-size: .75rem; }
.line { position: relative; display: flex; flex-wrap: wrap; column-gap: 1rem; padding-left: 3rem;
  color: var(--muted); font-size: .8125rem; }
.line::before { content: attr(data-line); position: absolute; inset-block: 0; width: 2.5rem; left: 0;
  padding-right: .375rem; box-sizing: border-box; border-right: 3px solid transparent;
  color: var(--muted); text-align: right; }
.line.ran { color: var(--text); } .line.ran::before { border-color: var(--accent); }
.line .keyword { font-weight: 600; } .line .literal { color: var(--warn); } .line .comment { color: var(--muted); }
.line code { min-height: 1.5em; font-size: 1em; white-space: pre-wrap; } .line em { margin-left: auto; color: var(--accent); }
@media (min-width: 64rem) {
  .has-code { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); } .has-code > :not(.excerpt) { align-self: start; }
  .excerpt { grid-column: 2; grid-row: 1 / -1; position: sticky; top: 1rem; margin: 0; }
}
.figure { margin: 1rem 0; font-size: .875rem; }
.figure ul:has(.bars) { display: grid; grid-template-columns: fit-content(30%) minmax(4rem, 1fr) fit-content(35%); column-gap: .75rem; }
.bars { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; }
.scale { position: relative; background: linear-gradient(var(--line) 0 0) center / 100% 1px no-repeat; }
.scale > * { position: absolute; inset-block: 0; }
.scale .bar { top: calc(50% - 5px); min-width: 4px; height: 10px; border-radius: 5px; background: var(--accent); }
.bad .bar { background: var(--bad); }
.shade { background: var(--warn-soft); } .limit { border-left: 2px dashed var(--warn); }
.branch { font-family: var(--mono); }
`

const sliderThumbs = ['-webkit-slider-thumb', '-moz-range-thumb']
  .map(
    (thumb) =>
      `.clock input::${thumb} { appearance: none; box-sizing: border-box; width: 18px; height: 18px; ` +
      'border: 3px solid var(--surface); border-radius: 50%; background: var(--accent); ' +
      'box-shadow: 0 0 0 2px var(--accent); }',
  )
  .join('\n')

const clock = `
.clock { position: sticky; top: 0; z-index: 2; padding-block: .625rem .375rem; box-shadow: 0 2px 10px #0002; }
html { scroll-padding-top: 9rem; }
.controls { display: flex; align-items: center; gap: .375rem; white-space: nowrap; }
.controls button { flex: none; min-width: 2.25rem; height: 2.25rem; border: 1px solid var(--strong-line);
  border-radius: .5rem; background: none; }
.controls .play { width: 4.25rem; border: 0; background: var(--accent); color: var(--surface); font-weight: 600; }
.now { min-width: 4.25rem; margin-left: .375rem; font-variant-numeric: tabular-nums; }
.status { flex: 1; } .step { margin: .25rem 0 0; font-size: .875rem; } .step b { margin-right: .375rem; }
.status, .step { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.keys { color: var(--muted); font-size: .8125rem; }
/* The slider and the plots share these margins, which lines their cursors up. */
.track { position: relative; margin: .25rem .75rem 0 3.25rem; }
.track svg { display: block; overflow: visible; }
.clock input { position: absolute; top: 0; left: -9px; width: calc(100% + 18px); height: 24px; margin: 0;
  appearance: none; border-radius: 12px; outline-offset: 0; background: none; cursor: pointer; }
${sliderThumbs}
.clock .outage { opacity: .45; }
.rail { fill: var(--line); } .stop { fill: currentColor; }
`

const toneFills = ['good', 'bad', 'warn', 'accent']
  .map(
    (tone) =>
      `.propagation td.${tone}, .node.${tone} { --fill: var(--${tone}-soft); background: var(--fill); }`,
  )
  .join('\n')

const lists = `
@media screen { .events .scroll, .source .scroll { max-height: 26rem; } }
.comparison { display: block; overflow-x: auto; margin: .25rem 0 .5rem 2rem; font-size: .875rem; }
.comparison :is(th, td) { padding: .125rem .625rem; border: 0; white-space: nowrap; }
.comparison td:last-child { color: var(--accent); white-space: normal; }
.events li { display: grid; grid-template-columns: 4.25rem minmax(0, 1fr); gap: .75rem;
  font: .8125rem/1.6 var(--mono); white-space: pre-wrap; }
.events [aria-current] ~ li, .events ol:not(:has([aria-current])) li { color: var(--muted); }
.source pre { margin: 0; min-width: max-content; font-size: .8125rem; line-height: 1.6; }
.source pre span { display: block; }
.source pre span::before { content: attr(data-line); display: inline-block; width: 4ch; margin-right: 2ch;
  color: var(--muted); text-align: right; }
.history td:last-child { min-width: 16rem; white-space: normal; }
.events [aria-current], .history [aria-current], .source [aria-current] { background: var(--accent-soft); box-shadow: inset 3px 0 var(--accent); }
.columns > .propagation { flex-basis: 22rem; } .columns > .wide { flex-basis: 100%; } .columns > .source { flex-basis: 36rem; }
.propagation table { min-width: min(19rem, 100%); font-size: .875rem; white-space: nowrap; border-collapse: separate; border-spacing: 2px; }
.propagation .caption { margin: .25rem 0 0; color: var(--muted); font-size: .8125rem; }
.propagation th, .propagation td { padding: .1875rem .625rem; border: 0; border-radius: .25rem; }
.propagation td { min-width: 3rem; }
.propagation .compact :is(td, thead th) { min-width: 2.25rem; padding-inline: .25rem; text-align: center; }
.propagation tr > th:first-child { position: sticky; left: 0; width: 4rem; background: var(--surface); }
.propagation .followed { color: var(--accent); text-decoration: underline; text-underline-offset: .25em; }
.propagation td.muted { background: var(--background); }
${toneFills}
.propagation :is(td, th)[data-divider] { border-left: 3px dashed transparent; }
.propagation tr[data-divider] > * { border-top: 3px dashed transparent; }
.propagation :is(td, th)[data-divider=cut], .propagation tr[data-divider=cut] > * { border-color: var(--warn); }
`

const drawings = `
.network { display: flex; flex-direction: column; }
.network svg { width: 100%; max-width: 32rem; margin: auto; text-anchor: middle; overflow: visible; }
.link { stroke: var(--strong-line); stroke-width: 1.25; opacity: .6; } .link.cut { opacity: 1; stroke: var(--bad); stroke-dasharray: 4 4; }
.network { --good: var(--accent); --good-soft: var(--accent-soft); } .route { min-height: 1.5em; font-size: .8125rem; }
.delivery { color: var(--accent); fill: currentColor; stroke: currentColor; stroke-width: 1.5; }
.selected-path { color: var(--text); stroke-width: 3; }
.focus { stroke: var(--accent); stroke-width: 10; stroke-linecap: round; opacity: .2; }
.node circle { fill: var(--fill, var(--background)); stroke: currentColor; stroke-width: 2; }
.node.down circle { stroke-dasharray: 4 3; } .node.down .name { text-decoration: line-through; }
.node circle.halo { fill: none; stroke-dasharray: none; stroke: var(--accent); stroke-width: 5; opacity: .3; }
.node .name { fill: var(--text); font-weight: 600; }
.glyph, .side, .cut-mark { fill: currentColor; stroke: var(--surface); stroke-width: 5; stroke-linejoin: round;
  paint-order: stroke; font-size: 14px; font-weight: 700; }
.side { fill: var(--warn); font-size: 11px; } .cut-mark { fill: var(--bad); }
.packet circle { fill: currentColor; stroke: var(--surface); } .trail { stroke: currentColor; stroke-width: 2; opacity: .5; }
.plot { color: var(--muted); font-size: 12px; } .plot text { fill: currentColor; }
.plot svg { overflow: visible; }
.partition { fill: var(--warn-soft); } .outage, .state { fill: currentColor; }
.plot .state-name { fill: var(--surface); font-size: 11px; font-weight: 600; }
.tick line { stroke: var(--line); } .axis { stroke: var(--strong-line); }
.future { fill: var(--surface); opacity: .55; pointer-events: none; }
.cursor { stroke: var(--accent); stroke-width: 2; }
.failure, .threshold { stroke: var(--bad); stroke-dasharray: 3 3; } .failure { stroke-width: 2; }
.curve { fill: none; stroke: currentColor; stroke-width: 2; vector-effect: non-scaling-stroke; } .curve.dashed { stroke-dasharray: 5 3; }
`

const media = `
@media (max-width: 56rem) { .keys { display: none; } }
@media (max-width: 40rem) {
  .tick.minor, .state-name { display: none; }
  .plot { font-size: 11px; } 
  .controls { flex-wrap: wrap; row-gap: .125rem; } .status { flex-basis: 100%; font-size: .8125rem; }
  .checks ul, .checks ul > li { display: block; }
  .row { grid-template-columns: 3.5rem minmax(0, 1fr); column-gap: .75rem; }
  .cells.outcome { display: flex; flex-wrap: wrap; column-gap: .75rem; } .outcome .badge { margin-left: 0; }
  .outcome .unseen { position: static; opacity: 1; } .outcome > :empty { display: none; }
}
@media (max-height: 30rem) { .clock { position: static; } }
@media print, (scripting: none) {
  .clock { position: static; box-shadow: none; }
  .controls button, .keys, .clock .track, .future { display: none; }
}
@media print {
  .report + .report { break-before: page; }
  .verdict, .network, .chart { break-inside: avoid; }
  .source pre, .scroll > .frame { min-width: 0; white-space: pre-wrap; }
  .propagation td { min-width: 0; white-space: normal; }
}
`

export const reportStyles = [layout, cards, explanation, clock, lists, drawings, media].join('')

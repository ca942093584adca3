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
.verdict .columns:not(:has(p)) { display: none; } .verdict h2:not(:has(~ p, ~ * p)) { margin: 0; }
.verdict h2 { margin-bottom: .75rem; } .verdict h3 { font-size: 1.125rem; }
.verdict > p:last-child { margin: 0; }
.lead { white-space: pre-line; }
.cause { padding: .875rem 1rem .5rem; border-radius: .5rem; background: var(--accent-soft); }
.cause h3 { color: var(--accent); }
.history table { width: 100%; font-size: .875rem; } .history :is(th, td) { padding: .125rem .75rem .125rem 0; border: 0; color: inherit; text-align: left; vertical-align: baseline; white-space: normal; }
.history th, .history td:nth-child(-n + 2) { white-space: nowrap; } .history td:last-child { font-family: var(--mono); white-space: pre-line; overflow-wrap: anywhere; }
.command { color: var(--text); user-select: all; }
.frame { margin: .5rem 0; padding: .75rem; border-radius: .5rem; background: var(--background); white-space: pre-wrap; }
.checks { flex-grow: 4; }
.checks ul > li { display: grid; grid-template-columns: 5.5rem minmax(0, 1fr); gap: .5rem; align-items: baseline; padding: .5rem 0; border-top: 1px solid var(--line); }
.checks .badge { justify-self: start; } .checks p { margin: 0; }
.columns > .metrics { flex-basis: 16rem; align-self: start; }
.metrics dl, .metrics dd { margin: 0; } .metrics dd { font-weight: 600; font-variant-numeric: tabular-nums; }
.metrics dl div { display: flex; justify-content: space-between; gap: 1rem; padding: .375rem 0; border-top: 1px solid var(--line); }
`

const clock = `
.clock { position: sticky; top: 0; z-index: 2; padding-block: .625rem .375rem; box-shadow: 0 2px 10px #0002; }
html { scroll-padding-top: 7rem; }
.controls { display: flex; align-items: center; gap: .375rem; white-space: nowrap; }
.controls button { flex: none; min-width: 2.25rem; height: 2.25rem; border: 1px solid var(--strong-line); border-radius: .5rem; background: none; }
.controls .play { width: 4.25rem; border: 0; background: var(--accent); color: var(--surface); font-weight: 600; }
.now { min-width: 4.25rem; margin-left: .375rem; font-variant-numeric: tabular-nums; }
.status { flex: 1; overflow: hidden; text-overflow: ellipsis; }
.keys { color: var(--muted); font-size: .8125rem; }
/* The slider and the plots share these margins, which lines their cursors up. */
.track { position: relative; margin: .25rem .75rem 0 3.25rem; }
.track svg { display: block; overflow: visible; }
.clock input { position: absolute; top: 0; left: -9px; width: calc(100% + 18px); height: 24px; margin: 0; appearance: none; border-radius: 12px; outline-offset: 0; background: none; cursor: pointer; }
${['-webkit-slider-thumb', '-moz-range-thumb']
  .map(
    (thumb) =>
      `.clock input::${thumb} { appearance: none; box-sizing: border-box; width: 18px; height: 18px; border: 3px solid var(--surface); border-radius: 50%; background: var(--accent); box-shadow: 0 0 0 2px var(--accent); }`,
  )
  .join('\n')}
.clock .outage { opacity: .45; }
.rail { fill: var(--line); } .stop { fill: currentColor; }
`

const lists = `
@media screen { .steps.long .scroll, .events .scroll, .source .scroll { max-height: 26rem; } }
.steps button { display: grid; grid-template-columns: 1.5rem 3.75rem minmax(0, 1fr); gap: .625rem; align-items: baseline; width: 100%; padding: .5rem; border: 0; border-radius: .5rem; background: none; text-align: left; outline-offset: -2px; }
.steps button:hover { background: var(--background); }
.steps button[aria-current] { background: var(--accent-soft); }
.steps .time { font-size: .875rem; }
.number { border: 1px solid var(--strong-line); border-radius: 1rem; font-size: .8125rem; line-height: 1.375rem; font-weight: 600; text-align: center; }
[aria-current] .number { border-color: var(--accent); background: var(--accent); color: var(--surface); }
.comparison { display: block; overflow-x: auto; margin: .25rem 0 .5rem 2rem; font-size: .875rem; }
.comparison :is(th, td) { padding: .125rem .625rem; border: 0; white-space: nowrap; } .comparison td:last-child { color: var(--accent); white-space: normal; }
.steps .outcome { display: block; margin-top: .125rem; font-weight: 600; }
.citation { display: block; margin-top: .125rem; color: var(--muted); font-size: .75rem; white-space: pre-wrap; }
.events li { display: grid; grid-template-columns: 4.25rem minmax(0, 1fr); gap: .75rem; font: .8125rem/1.6 var(--mono); white-space: pre-wrap; }
.events [aria-current] ~ li, .events ol:not(:has([aria-current])) li { color: var(--muted); }
.source pre { margin: 0; min-width: max-content; font-size: .8125rem; line-height: 1.6; }
.source pre span { display: block; }
.source pre span::before { content: attr(data-line); display: inline-block; width: 4ch; margin-right: 2ch; color: var(--muted); text-align: right; }
.events [aria-current], .source [aria-current] { background: var(--accent-soft); box-shadow: inset 3px 0 var(--accent); }
.columns > .propagation { flex-basis: 22rem; } .columns > .wide { flex-basis: 100%; } .columns > .source { flex-basis: 36rem; }
.propagation table { min-width: min(19rem, 100%); font-size: .875rem; white-space: nowrap; border-collapse: separate; border-spacing: 2px; }
.propagation .caption { margin: .25rem 0 0; color: var(--muted); font-size: .8125rem; }
.propagation th, .propagation td { padding: .1875rem .625rem; border: 0; border-radius: .25rem; }
.propagation td { min-width: 6.5rem; } .propagation .compact :is(td, thead th) { min-width: 2.25rem; padding-inline: .25rem; text-align: center; }
.propagation tr > th:first-child { position: sticky; left: 0; width: 4rem; background: var(--surface); }
.propagation .followed { color: var(--accent); text-decoration: underline; text-underline-offset: .25em; }
.propagation td.muted { background: var(--background); }
${['good', 'bad', 'warn', 'accent'].map((tone) => `.propagation td.${tone}, .node.${tone} { --fill: var(--${tone}-soft); background: var(--fill); }`).join('\n')}
.propagation .divider td { padding-block: 0; border-top: 2px dashed var(--warn); border-radius: 0; color: var(--warn); font-size: .75rem; }
`

const drawings = `
.network { display: flex; flex-direction: column; }
.network svg { width: 100%; max-width: 32rem; margin: auto; text-anchor: middle; overflow: visible; }
.link { stroke: var(--strong-line); stroke-width: 1.25; opacity: .6; } .link.cut { opacity: 1; stroke: var(--bad); stroke-dasharray: 4 4; }
.network { --good: var(--accent); --good-soft: var(--accent-soft); } .route { min-height: 1.5em; font-size: .8125rem; }
.delivery { color: var(--accent); fill: currentColor; stroke: currentColor; stroke-width: 1.5; } .selected-path { color: var(--text); stroke-width: 3; }
.focus { stroke: var(--accent); stroke-width: 10; stroke-linecap: round; opacity: .2; } .focus.unsent { stroke: var(--bad); }
.node circle { fill: var(--fill, var(--background)); stroke: currentColor; stroke-width: 2; }
.node.removed circle { fill: var(--background); } .node.down circle { stroke-dasharray: 4 3; } .node.down .name { text-decoration: line-through; }
.node circle.halo { fill: none; stroke-dasharray: none; stroke: var(--accent); stroke-width: 5; opacity: .3; }
.node .name { fill: var(--text); font-weight: 600; }
.glyph, .side, .cut-mark { fill: currentColor; stroke: var(--surface); stroke-width: 5; stroke-linejoin: round; paint-order: stroke; font-size: 14px; font-weight: 700; }
.side { fill: var(--warn); font-size: 11px; } .cut-mark { fill: var(--bad); }
.packet circle { fill: currentColor; stroke: var(--surface); } .trail { stroke: currentColor; stroke-width: 2; opacity: .5; }
.plot { color: var(--muted); font-size: 12px; } .plot text { fill: currentColor; }
.plot svg { overflow: visible; }
.partition { fill: var(--warn-soft); } .outage, .state { fill: currentColor; }
.plot .state-name { fill: var(--surface); font-size: 11px; font-weight: 600; }
.tick line { stroke: var(--line); } .axis, .lifeline { stroke: var(--strong-line); }
.message line { stroke: currentColor; stroke-width: 1.5; } .message circle { fill: currentColor; }
.message.bad line { stroke-dasharray: 4 3; } .message text { font-size: 15px; }
.dense .message line { stroke-width: 1; opacity: .55; } .dense .message circle { r: 1.75px; } .dense .message text { font-size: 11px; }
.dense .lifeline { stroke: var(--line); }
.message:hover line { stroke-width: 3; opacity: 1; }
.step-mark circle { fill: var(--surface); stroke: var(--strong-line); } .step-mark { color: var(--text); font-size: 11px; font-weight: 600; }
.step-mark.current circle { fill: var(--accent); stroke: var(--accent); } .step-mark.current { color: var(--surface); }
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
  .checks ul > li { display: block; }
  .steps button { grid-template-columns: 1.5rem minmax(0, 1fr); row-gap: 0; }
  .steps .time { text-align: left; } .steps .text { grid-column: 2; }
}
@media (max-height: 30rem) { .clock { position: static; } }
@media print, (scripting: none) {
  .clock { position: static; box-shadow: none; }
  .controls button, .keys, .clock .track, .future { display: none; }
}
@media print {
  .report + .report { break-before: page; }
  .verdict, .network, .chart, .space-time { break-inside: avoid; }
  .source pre { min-width: 0; white-space: pre-wrap; }
  .propagation td { min-width: 0; white-space: normal; }
}
`

export const reportStyles = [layout, cards, clock, lists, drawings, media].join('')

import { renderInformedCurve } from '../../text/epidemic/fanout-text.ts'
import { formatProbability, formatSmallProbability } from '../../text/epidemic/probability.ts'
import { renderMarkdownTable } from '../../text/markdown-table.ts'
import { formatMetric, padEnd, padStart, wrap } from '../../text/text.ts'
import type { ScreenLayout } from '../layout.ts'
import type { ScreenContext, ScreenView } from '../screen-view.ts'
import { guessScreen } from './guess-screen.ts'
import { type FanoutField, type FanoutState, fields } from './state.ts'

/** The fanout calculator: settings on top, and below them all that follows, as far as there is room. */
export function fanoutScreen(fanout: FanoutState, layout: ScreenLayout, tools: ScreenContext): ScreenView {
  if (fanout.guess !== undefined) return guessScreen(fanout.guess, layout, tools)
  const { width, body: height } = layout
  const { method } = fanout.results
  const settings = height >= 16 ? settingLines(fanout, tools) : wrap(settingsInLine(fanout, tools), width)
  const verdict = verdictText(fanout).flatMap((sentence) => wrap(sentence, width))
  const top = [...settings, ...(height >= 16 ? [''] : []), ...verdict]
  const body = [...top]
  for (const part of [tableLines, curveLines, sampleLines]) {
    const more = part(fanout, { width, height: height - body.length - 1 }, tools)
    if (more.length > 0 && body.length + 1 + more.length <= height) body.push('', ...more)
  }
  return {
    title: 'Fanout calculator',
    aside: method === 'exact' ? 'exact' : 'exact while few know, then by mean and variance',
    body,
    isScreenReader: [settingsInLine(fanout, tools), ...verdictText(fanout), sampleText(fanout)],
    info: sampleText(fanout),
  }
}

function settingLines({ settings, field }: FanoutState, { symbols, paint }: ScreenContext): string[] {
  const values = fields.map((each) => valueText(settings, each))
  const room = Math.max(...values.map((value) => value.length))
  return fields.map((each, index) => {
    const line = `${each === field ? symbols.pointer : ' '} ${padEnd(labels[each], 34)} ${padStart(values[index] ?? '', room)}`
    return each === field ? paint('selected', line) : line
  })
}

function settingsInLine(
  { settings, field }: FanoutState,
  { symbols, isScreenReader }: ScreenContext,
): string {
  const parts = fields.map((each) => {
    const chosen = each === field ? (isScreenReader ? 'now turning ' : symbols.pointer) : ''
    return `${chosen}${isScreenReader ? labels[each] : short[each]} ${valueText(settings, each)}`
  })
  return parts.join(isScreenReader ? '; ' : '  ')
}

function valueText(settings: FanoutState['settings'], field: FanoutField): string {
  switch (field) {
    case 'loss':
      return `${formatMetric(settings.loss * 100)} %`
    case 'model':
      return settings.model === 'forever' ? 'every round' : 'once'
    case 'nodes':
    case 'fanout':
    case 'rounds':
      return formatMetric(settings[field])
  }
}

function verdictText({ settings, results }: FanoutState): string[] {
  const { delivery, minFanout, target, independent } = results
  const { reach, messages } = delivery
  const coverage = formatProbability(1 - reach.missed / settings.nodes)
  const least =
    minFanout === null ? `No K is enough for ${target}.` : `Smallest K for ${target}: ${minFanout}.`
  return [
    `P(all) ${formatProbability(reach.pAll)}   P(missed) ${formatSmallProbability(reach.pMiss)}   coverage ${coverage}   ${formatMetric(Math.round(messages))} messages`,
    `${least}   Textbook (1-K/(N-1))^R, of one node: ${formatSmallProbability(independent)}`,
  ]
}

type Room = { width: number; height: number }

function curveLines(
  { results, settings }: FanoutState,
  { width, height }: Room,
  tools: ScreenContext,
): string[] {
  if (height < 5) return []
  return renderInformedCurve(results.delivery, settings.nodes, {
    width,
    ...tools,
    height: Math.min(8, height),
  })
}

function sampleLines(fanout: FanoutState, { width }: Room, { paint, symbols }: ScreenContext): string[] {
  const { learnedIn } = fanout.results.sample
  const signs = [...learnedIn].map((round) => (round < 0 ? symbols.empty : round.toString(36)))
  const row = signs.join(' ')
  if (row.length > width) return wrap(sampleText(fanout), width)
  return [...wrap(`${sampleText(fanout)} ${rowBelow}`, width), paint('accent', row)]
}

/** A run tells what an average hides: how uneven one is. */
function sampleText({ results: { sample }, settings, sampleSeed }: FanoutState): string {
  const { informed } = sample
  const last = informed.at(-1) ?? 1
  const course = informed.map((number) => formatMetric(number)).join(', ')
  const all =
    last === settings.nodes ? 'everybody' : `${formatMetric(last)} of ${formatMetric(settings.nodes)}`
  return `Run ${sampleSeed} informed ${all}: ${course} after each round.`
}

function tableLines(
  { results, settings }: FanoutState,
  { width }: Room,
  { paint, symbols }: ScreenContext,
): string[] {
  const rows = results.rows.map(({ fanout, delivery: { reach, messages } }) => [
    `${fanout === settings.fanout ? symbols.pointer : ' '} ${fanout}`,
    formatProbability(reach.pAll),
    formatSmallProbability(reach.pMiss),
    formatMetric(Math.round(messages)),
  ])
  const head = ['K', 'P(all)', 'P(missed)', 'messages']
  return renderMarkdownTable({ head, rows, align: head.map(() => 'right') }, width, paint).split('\n')
}

const rowBelow = 'The round in which each node learned:'

const labels: { [F in FanoutField]: string } = {
  nodes: 'N, nodes',
  fanout: 'K, whom each tells in a round',
  rounds: 'R, rounds',
  loss: 'messages lost',
  model: 'whoever knows sends',
}
const short: { [F in FanoutField]: string } = {
  nodes: 'N',
  fanout: 'K',
  rounds: 'R',
  loss: 'loss',
  model: 'sends',
}

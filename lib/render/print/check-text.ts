import { formatExactTime } from '../../common/format.ts'
import type { CheckResult } from '../../report/report.ts'
import type { Step } from '../../rules/checks/steps.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { measureWidth, padEnd, sanitize, wrap, wrapIndented } from '../format/text.ts'
import { renderComparison } from '../pictures/explanation/comparison.ts'
import { describeRun, getCheckBadge } from '../wording/check-wording.ts'
import { formatCheckReplay } from '../wording/commands.ts'

/** `fileArg` is the user's --file argument, which replay commands must repeat. `hintTopic` selects a hint for that program. */
export type ReportRenderOptions = RenderOptions & {
  fileArg?: string | undefined
  hintTopic?: string | undefined
}

/** A failure is a paragraph of its own. The other checks form a list, which leaves room for "ran in part". */
const getLabelWidth = ({ status, required }: CheckResult) => (status === 'failed' && required ? 7 : 11)

export function renderCheck(check: CheckResult, style: ReportRenderOptions): string[] {
  const { paint, width } = style
  const { glyph, label, tone } = getCheckBadge(check, style.symbols)
  const prefix = `${paint(tone, `${glyph} ${padEnd(label, getLabelWidth(check))}`)} `
  const name = paint('strong', check.name)
  const line = `${prefix}${name}  ${paint('quiet', sanitize(check.message))}`
  if (check.status === 'passed' && measureWidth(line) <= width) return [line.trimEnd()]
  return [...wrapIndented(prefix, name, width), ...renderDetails(check, style)]
}

function renderDetails(check: CheckResult, style: ReportRenderOptions): string[] {
  const { width, paint } = style
  const indent = width >= 60 ? getLabelWidth(check) + 3 : 2
  const indentLines = (lines: string[]) => lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line))
  const innerWidth = Math.max(10, width - indent)
  if (check.status !== 'failed')
    return indentLines(check.message === '' ? [] : wrap(paint('quiet', sanitize(check.message)), innerWidth))
  const lines = [
    ...renderCheckRule(check, { ...style, width: innerWidth }),
    ...wrap(sanitize(check.message), innerWidth),
  ]
  const steps = renderSteps(check.steps ?? [], { ...style, width: innerWidth })
  return indentLines([...lines, ...steps, ...renderReproduction(check, { ...style, width: innerWidth })])
}

export function renderCheckRule({ rule }: CheckResult, { width, paint }: RenderOptions): string[] {
  return rule === undefined ? [] : wrapIndented('Rule: ', rule, width).map((line) => paint('quiet', line))
}

export function renderSteps(steps: Step[], style: RenderOptions): string[] {
  const { width } = style
  const times = formatStepTimes(steps)
  return steps.flatMap((step, index) => {
    const { text, comparison } = step
    const label = `${String(index + 1).padStart(3)}. ${times[index]}  `
    const table = comparison ? renderComparison(comparison, { ...style, width: width - 5 }) : []
    return [...wrapIndented(label, sanitize(text), width), ...table.map((line) => `     ${line}`)]
  })
}

/** Pads the times to equal width so that they line up. */
function formatStepTimes(steps: Step[]): string[] {
  const times = steps.map(({ at }) => formatExactTime(at))
  const width = Math.max(...times.map(({ length }) => length))
  return times.map((time) => time.padStart(width))
}

/** Identifies the failing run and the command that replays it. */
export function renderReproduction(check: CheckResult, style: ReportRenderOptions): string[] {
  const run = describeRun(check)
  const lines = run === '' ? [] : wrap(style.paint('quiet', run), style.width)
  if (check.replay === undefined) return lines
  return [...lines, ...renderSuggestedCommand('Replay it:', formatCheckReplay(check, style.fileArg), style)]
}

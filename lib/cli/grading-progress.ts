import type { GradeEvent } from '../grading/grade/grade-event.ts'
import type { CheckResult } from '../grading/grade/report.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { RenderOptions } from '../ui/text/render-options.ts'
import { type DiagramAnchor, renderSpaceTime } from '../ui/text/space-time/diagram.ts'
import { pluralize, sanitize, truncate, wrapIndented } from '../ui/text/text.ts'
import type { CliContext } from './context.ts'
import { eraseFromLineStart } from './status-line.ts'

/**
 * Shows how far a grading is, on lines of the terminal that are gone when the grading is done, or interrupted. Somebody
 * who waits there for a report to read is told and shown the first failure as soon as a run shows it; `silent` where the result is for a program.
 */
export function showProgress(context: CliContext, { silent = false } = {}): (event: GradeEvent) => void {
  const { stderrIsTty, interactive, style, height, writeStderr, signal } = context
  if (!stderrIsTty) return () => {}
  let told: string | undefined
  let linesAbove = 0
  const clipped = (line: string) => truncate(line, style.width, style.symbols.ellipsis)
  const show = (state: string) => writeStderr(eraseFromLineStart + clipped(state))
  const putAbove = (lines: string[]) => {
    writeStderr(
      (linesAbove === 0 ? '' : up(linesAbove)) +
        eraseFromLineStart +
        lines.map((line) => `${clipped(line)}\n`).join(''),
    )
    linesAbove = lines.length
  }
  const end = () => putAbove([])
  /** What is being read stays, while it is still about the same. */
  const hear = (failed: CheckResult | undefined, trace: Trace) => {
    if (!interactive || silent || failed === undefined || told === failed.id) return
    told = failed.id
    const text = failureText(failed, style)
    // At once: to draw a long run takes a moment.
    putAbove(text)
    const picture = renderSpaceTime(trace, { ...style, anchors: wrongAt(failed), maxEvents: picturedMoments })
    if (text.length + picture.length + furniture <= height) putAbove([...text, '', ...picture, ''])
  }
  signal.addEventListener('abort', end, { once: true })
  return (event) => {
    switch (event.kind) {
      case 'planned':
        return show(`${pluralize(event.runs, 'run')} to do`)
      case 'run': {
        const { done, runs, trace, failed } = event
        if (told === undefined) hear(failed.find(isRequired), trace)
        return show(`${done} of ${pluralize(runs, 'run')} done`)
      }
      case 'again':
        return show('')
      case 'shrinking':
        hear(event.failed, event.trace)
        return told === undefined ? undefined : show(smaller(event.failed, style.symbols.arrows.right))
      case 'done':
        told = undefined
        return end()
    }
  }
}

const isRequired = ({ required }: CheckResult) => required

/** What was expected, and the first sentence of what happened instead. */
function failureText({ name, message }: CheckResult, { paint, symbols, width }: RenderOptions): string[] {
  const [sentence = message] = /^.*?[.!?](?=\s|$)/s.exec(message) ?? []
  const sign = `${symbols.failed} `
  return [
    ...wrapIndented(paint('bad', sign), paint('strong', name), width),
    ...wrapIndented(' '.repeat(sign.length), sanitize(sentence), width),
  ]
}

const wrongAt = ({ at }: CheckResult): DiagramAnchor[] => (at === undefined ? [] : [{ at }])

/** Few enough to be taken in while the other runs go on. */
const picturedMoments = 8
/** An empty line on both sides of the picture, the state below it, and the line that the cursor came from. */
const furniture = 4

/** "Making it smaller: 100 → 12 nodes, 20 → 1 request" */
function smaller({ size, shrunkFrom = size }: CheckResult, arrow: string): string {
  if (size === undefined || shrunkFrom === undefined) return ''
  const change = (before: number, now: number, noun: string) =>
    `${before === now ? '' : `${before} ${arrow} `}${pluralize(now, noun)}`
  const nodes = change(shrunkFrom.nodes, size.nodes, 'node')
  return `Making it smaller: ${nodes}, ${change(shrunkFrom.requests, size.requests, 'request')}`
}

const up = (lines: number) => `\u001b[${lines}A`

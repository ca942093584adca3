import type { GradeEvent } from '../grading/grade/grade-event.ts'
import type { CheckResult } from '../grading/grade/report.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { RenderOptions } from '../ui/text/render-options.ts'
import { type DiagramAnchor, renderSpaceTime } from '../ui/text/space-time/diagram.ts'
import { pluralize, sanitize, truncate, wrapIndented } from '../ui/text/text.ts'
import type { CliContext } from './context.ts'
import { eraseFromLineStart } from './status-line.ts'

/**
 * Shows grading progress on stderr, and erases it when grading ends. Also previews the first failure as soon as it
 * occurs, unless `silent` is set.
 */
export function showProgress(context: CliContext, { silent = false } = {}): (event: GradeEvent) => void {
  const { stderrIsTty, interactive, style, height, writeStderr, signal } = context
  if (!stderrIsTty) return () => {}
  let previewedCheckId: string | undefined
  let previewHeight = 0
  const clip = (line: string) => truncate(line, style.width, style.symbols.ellipsis)
  const showStatus = (status: string) => writeStderr(eraseFromLineStart + clip(status))
  const drawPreview = (lines: string[]) => {
    writeStderr(
      (previewHeight === 0 ? '' : cursorUp(previewHeight)) +
        eraseFromLineStart +
        lines.map((line) => `${clip(line)}\n`).join(''),
    )
    previewHeight = lines.length
  }
  const clear = () => drawPreview([])
  /** Redraws only for a different check, so that the text doesn't change while the user is reading it. */
  const previewFailure = (failed: CheckResult | undefined, trace: Trace) => {
    if (!interactive || silent || failed === undefined || previewedCheckId === failed.id) return
    previewedCheckId = failed.id
    const text = renderFailure(failed, style)
    // Show the text first, because a long run is slow to draw.
    drawPreview(text)
    const diagram = renderSpaceTime(trace, {
      ...style,
      anchors: getAnchors(failed),
      maxEvents: maxDiagramEvents,
    })
    if (text.length + diagram.length + reservedLines <= height) drawPreview([...text, '', ...diagram, ''])
  }
  signal.addEventListener('abort', clear, { once: true })
  return (event) => {
    switch (event.kind) {
      case 'planned':
        return showStatus(`${pluralize(event.runs, 'run')} queued`)
      case 'run': {
        const { done, runs, trace, failed } = event
        if (previewedCheckId === undefined) previewFailure(failed.find(isRequired), trace)
        return showStatus(`${done} of ${pluralize(runs, 'run')} done`)
      }
      case 'again':
        return showStatus('')
      case 'shrinking':
        previewFailure(event.failed, event.trace)
        return previewedCheckId === undefined
          ? undefined
          : showStatus(formatShrinkStatus(event.failed, style.symbols.arrows.right))
      case 'done':
        previewedCheckId = undefined
        return clear()
    }
  }
}

const isRequired = ({ required }: CheckResult) => required

function renderFailure({ name, message }: CheckResult, { paint, symbols, width }: RenderOptions): string[] {
  const glyph = `${symbols.failed} `
  return [
    ...wrapIndented(paint('bad', glyph), paint('strong', name), width),
    ...wrapIndented(' '.repeat(glyph.length), sanitize(message), width),
  ]
}

const getAnchors = ({ at }: CheckResult): DiagramAnchor[] => (at === undefined ? [] : [{ at }])

const maxDiagramEvents = 8
/** Two blank lines around the diagram, the status line and the shell prompt. */
const reservedLines = 4

/** For example, "Shrinking: 100 → 12 nodes, 20 → 1 request". */
function formatShrinkStatus({ size, shrunkFrom = size }: CheckResult, arrow: string): string {
  if (size === undefined || shrunkFrom === undefined) return ''
  const change = (before: number, after: number, noun: string) =>
    `${before === after ? '' : `${before} ${arrow} `}${pluralize(after, noun)}`
  const nodes = change(shrunkFrom.nodes, size.nodes, 'node')
  return `Shrinking: ${nodes}, ${change(shrunkFrom.requests, size.requests, 'request')}`
}

const cursorUp = (lines: number) => `\u001b[${lines}A`

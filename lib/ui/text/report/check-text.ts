import stringWidth from 'string-width'
import { formatTime } from '../../../grading/checks/format.ts'
import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import type { RunSize } from '../../../simulator/trace/plan.ts'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { renderSuggestedCommand } from '../suggested-command.ts'
import type { Symbols } from '../symbols.ts'
import { padEnd, sanitize, wrap, wrapIndented } from '../text.ts'

/** `named` is the program as it was named with --file, which a replay must name, too. */
export type ReportRenderOptions = RenderOptions & { fileArg?: string | undefined }

/** One check: its outcome and name, and what was measured or how it failed, below it or on the same line. */
export function renderCheck(check: CheckResult, pen: ReportRenderOptions): string[] {
  const { paint, width } = pen
  const { glyph, label, tone } = getCheckBadge(check, pen.symbols)
  const head = `${paint(tone, `${glyph} ${padEnd(label, 7)}`)} `
  const name = paint('strong', check.name)
  const line = `${head}${name}  ${paint('quiet', sanitize(check.message))}`
  if (check.status === 'passed' && stringWidth(line) <= width) return [line.trimEnd()]
  return [...wrapIndented(head, name, width), ...details(check, pen)]
}

/** The checks that a program must pass and did not. */
export function failedChecks({ checks }: Pick<Report, 'checks'>): CheckResult[] {
  return checks.filter(({ required, status }) => required && status === 'failed')
}

/** The sign and the word for a check's outcome. A gold check is won or not: it cannot fail the task. */
export function getCheckBadge(
  { status, required }: Pick<CheckResult, 'status' | 'required'>,
  symbols: Symbols,
): { glyph: string; label: string; tone: Tone } {
  switch (status) {
    case 'passed':
      return required
        ? { glyph: symbols.passed, label: 'passed', tone: 'good' }
        : { glyph: symbols.star, label: 'gold', tone: 'gold' }
    case 'failed':
      return required
        ? { glyph: symbols.failed, label: 'FAILED', tone: 'bad' }
        : { glyph: symbols.noStar, label: 'no gold', tone: 'quiet' }
    case 'skipped':
      return { glyph: symbols.skipped, label: 'skipped', tone: 'quiet' }
  }
}

function details(check: CheckResult, pen: ReportRenderOptions): string[] {
  const { width, paint } = pen
  const indent = width >= 60 ? 10 : 2
  const inside = (lines: string[]) => lines.map((line) => (line === '' ? '' : ' '.repeat(indent) + line))
  const room = Math.max(10, width - indent)
  if (check.status !== 'failed')
    return inside(check.message === '' ? [] : wrap(paint('quiet', sanitize(check.message)), room))
  const rule = check.rule === undefined ? [] : renderCheckRule(check.rule, { paint, width: room })
  const lines = [...rule, ...wrap(sanitize(check.message), room)]
  const steps = check.chain.flatMap((step, index) =>
    wrapIndented(`${String(index + 1).padStart(3)}. `, sanitize(step), room),
  )
  return inside([...lines, ...steps, ...renderReproduction(check, { ...pen, width: room })])
}

/** Which run shows a failure, and how to run it again. */
export function renderReproduction(check: CheckResult, pen: ReportRenderOptions): string[] {
  const run = runOf(check)
  const lines = run === '' ? [] : wrap(pen.paint('quiet', run), pen.width)
  if (check.replay === undefined) return lines
  return [
    ...lines,
    ...renderSuggestedCommand('Replay it:', formatReplayCommand(check.replay, pen.fileArg), pen),
  ]
}

/** What a failed check enforces, above what happened instead. */
export function renderCheckRule(
  rule: string,
  { paint, width }: Pick<RenderOptions, 'paint' | 'width'>,
): string[] {
  return wrapIndented('Rule: ', rule, width).map((line) => paint('quiet', line))
}

function runOf({ scenario, seed, at, size, shrunkFrom }: CheckResult): string {
  if (scenario === undefined) return ''
  const which = seed === undefined ? scenario : `${scenario}, seed ${seed}`
  const since = at === undefined ? '' : `; wrong from ${formatTime(at)} on`
  if (size === undefined || shrunkFrom === undefined) return `Smallest failing run: ${which}${since}.`
  const less = `made smaller, from ${formatRunSize(shrunkFrom)} to ${formatRunSize(size)}`
  return `Shown by ${which}, ${less}${since}.`
}

export function formatRunSize({ nodes, requests }: RunSize): string {
  return `${nodes} ${nodes === 1 ? 'node' : 'nodes'} and ${requests} ${requests === 1 ? 'request' : 'requests'}`
}

/** Runs a run of the report again. */
export function formatReplayCommand(replay: string, named: string | undefined): string {
  const command = `npx workbench replay ${replay}`
  return named === undefined ? command : `${command} --file ${shellWord(sanitize(named))}`
}

/** A file's name as a shell takes it for one word. */
function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}

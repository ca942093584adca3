import { escapeMarkup } from '../format/markup.ts'
import { paintPlain } from '../format/paint.ts'
import { unicodeSymbols } from '../format/symbols.ts'
import { renderReportDetails } from '../print/report-text.ts'
import { buildTestCases, type ReporterInput, type ReporterTestCase } from './test-cases.ts'

export type JunitSuite = {
  name: string
  file: string
  durationMs: number
  cases: ReporterTestCase[]
  systemOut: string[]
}

/** Renders JUnit XML with one suite per task. See https://github.com/testmoapp/junitxml. */
export function renderJunit(reports: ReporterInput[]): string[] {
  const suites = reports.map((input) => buildJunitSuite(input))
  const totals = countOutcomes(suites.flatMap(({ cases }) => cases))
  return [...renderOpening(totals), ...suites.flatMap(renderSuite), closingTag]
}

/** `namePrefix` identifies the learner in a class report. */
export function buildJunitSuite(input: ReporterInput, namePrefix = ''): JunitSuite {
  const { explanation: _, ...rest } = input.report
  const { task, slug, durationMs, mistakes } = rest
  const details = renderReportDetails({ ...rest, fatalError: '', checks: [], metrics: {} }, plainStyle)
  return {
    name: `${namePrefix}${task} ${slug}`,
    file: input.path,
    durationMs,
    cases: buildTestCases(input),
    systemOut: mistakes.length === 0 ? [] : details.flat(),
  }
}

/** Renders a document that may be too large for one string, in pieces. */
export class JunitStream {
  readonly footer = `${closingTag}\n`
  readonly #totals = countOutcomes([])

  /** Has the totals so far. Its length never changes, so the final header can overwrite the first. */
  renderHeader(): string {
    return `${renderOpening(this.#totals).join('\n').padEnd(headerLength)}\n`
  }

  renderSuites(suites: JunitSuite[]): string {
    for (const { outcome } of suites.flatMap(({ cases }) => cases)) this.#totals[outcome]++
    return `${suites.flatMap(renderSuite).join('\n')}\n`
  }
}

/** Leaves room for four totals of twelve digits. */
const headerLength = 160
const closingTag = '</testsuites>'

function renderOpening(totals: OutcomeCounts): string[] {
  return ['<?xml version="1.0" encoding="UTF-8"?>', `<testsuites name="workbench"${formatCounts(totals)}>`]
}

function renderSuite({ name, file, durationMs, cases, systemOut }: JunitSuite): string[] {
  return [
    `<testsuite${formatAttributes({ name, file, time: formatSeconds(durationMs) })}${formatCounts(countOutcomes(cases))}>`,
    ...cases.flatMap((testCase) => renderTestCase(testCase, name)),
    ...(systemOut.length === 0 ? [] : [`<system-out>${escapeMarkup(systemOut.join('\n'))}</system-out>`]),
    '</testsuite>',
  ]
}

function renderTestCase(
  { name, outcome, message, text, path: file, line }: ReporterTestCase,
  suite: string,
): string[] {
  const location = line === undefined ? { file } : { file, line: String(line) }
  const openTag = `<testcase${formatAttributes({ name, classname: suite, ...location })}`
  switch (outcome) {
    case 'passed':
      return [`${openTag}/>`]
    case 'failed':
      return [
        `${openTag}><failure${formatAttributes({ message })}>${escapeMarkup(text)}</failure></testcase>`,
      ]
    case 'error':
      return [`${openTag}><error${formatAttributes({ message })}>${escapeMarkup(text)}</error></testcase>`]
    case 'skipped':
      return [`${openTag}><skipped${formatAttributes({ message })}/></testcase>`]
  }
}

type OutcomeCounts = Record<ReporterTestCase['outcome'], number>

function countOutcomes(cases: ReporterTestCase[]): OutcomeCounts {
  const counts = { passed: 0, failed: 0, error: 0, skipped: 0 }
  for (const { outcome } of cases) counts[outcome]++
  return counts
}

function formatCounts({ passed, failed, error, skipped }: OutcomeCounts): string {
  return formatAttributes({
    tests: String(passed + failed + error + skipped),
    failures: String(failed),
    errors: String(error),
    skipped: String(skipped),
  })
}

function formatAttributes(values: { [name: string]: string }): string {
  return Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeMarkup(value)}"`)
    .join('')
}

const formatSeconds = (ms: number) => (ms / 1000).toFixed(3)
const plainStyle = { width: 80, paint: paintPlain, symbols: unicodeSymbols }

import { basename } from 'node:path'
import { renderToString } from 'react-dom/server'
import type { CheckResult, Report } from '../../grading/report/report.ts'
import { failedChecks } from '../../grading/report/report.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { unicodeSymbols } from '../format/symbols.ts'
import { crashCheckId, createCrashCheck } from '../models/report/crash-check.ts'
import { tabulateComparison } from '../models/report/state-comparison.ts'
import { createViewer } from '../models/viewer/viewer-state.ts'
import { buildRunData } from './data/run.ts'
import { listPageSources } from './data/sources.ts'
import { EmbeddedPlayer, sanitizeData } from './embed.tsx'
import { Source } from './player/lists.tsx'
import type { RunData } from './player/run-data.ts'
import { Checks, Measurements, VerdictCard } from './report-cards.tsx'

export type ReportSectionInput = {
  /** The task's title. Omit it if the page's heading already names the task. */
  title?: string
  report: Report
  featuredRun?: Trace | undefined
  /** The program that was graded, whose source the section shows. */
  bundle?: Bundle | undefined
  /** The path given on the command line, if the file is outside the workspace. */
  fileArg?: string | undefined
}

/** One task's result, for `renderReportPage`. The same input always gives the same HTML. */
export function renderReportSection({
  title,
  featuredRun: trace,
  bundle,
  fileArg,
  ...input
}: ReportSectionInput): string {
  const report = sanitizeData(input.report)
  const crash = trace && createCrashCheck(input.report, trace)
  const run = trace && buildReportRun(input.report, trace, crash ?? failedChecks(input.report)[0], bundle)
  const notes: string[] = []
  const [source] = run ? [] : sanitizeData(listPageSources(bundle, [], (note) => notes.push(note)))
  return renderToString(
    <section id={report.task} className="stack report">
      {title !== undefined && <h2 className="task">{`${report.task} ${title}`}</h2>}
      <VerdictCard report={report} fileArg={fileArg} />
      {run && <EmbeddedPlayer run={run} />}
      <div className="columns">
        <Checks report={report} fileArg={fileArg} />
        <Measurements report={report} />
      </div>
      {source && <Source source={source} current={report.line} />}
      {notes.length > 0 && <p className="omissions muted">{sanitizeData(notes.join(' '))}</p>}
    </section>,
  )
}

export function buildReportRun(
  report: Report,
  trace: Trace,
  check: CheckResult | undefined,
  bundle: Bundle | undefined,
): RunData {
  const viewer = createViewer(trace, check)
  const crashSite =
    check?.id === crashCheckId && report.line ? { file: basename(report.file), line: report.line } : undefined
  const steps = (viewer.focus?.steps ?? []).map(({ at, text, node, focus }, index) => ({
    at,
    text,
    node,
    focus,
    source: check?.steps?.[index]?.source,
    outcome: check?.steps?.[index] && describeOutcome(check.steps[index], unicodeSymbols),
    comparison: check?.steps?.[index]?.comparison && tabulateComparison(check.steps[index].comparison),
    // The page quotes the line below the step, so the text omits it.
    ...(crashSite && { text: check?.name ?? '', source: crashSite }),
  }))
  return buildRunData({ viewer, steps, bundle })
}

const describeOutcome = (..._: unknown[]) => ''
const _VariableHistory = () => null

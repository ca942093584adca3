import { basename } from 'node:path'
import { renderToString } from 'react-dom/server'
import { explainFailure } from '../../analysis/explain/explain.ts'
import { createViewer } from '../../render/viewer/viewer-state.ts'
import { createCrashCheck } from '../../report/crash-check.ts'
import type { ExplainedEvent, Explanation } from '../../report/explanation.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import { findLeadingCheck } from '../../report/report.ts'
import { Run } from '../../rules/checks/run.ts'
import { findCauseStep } from '../../rules/checks/steps.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { buildRunData } from './data/run.ts'
import { isShipped, listPageSources } from './data/sources.ts'
import { EmbeddedPlayer, sanitizeData } from './embed.tsx'
import { Source } from './player/lists.tsx'
import type { PageStep } from './player/run-data.ts'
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
  const check = crash ?? findLeadingCheck(input.report)
  const reported = bundle && isShipped(bundle.file) ? undefined : input.report.explanation
  const explanation = reported ?? (trace && explainReport(input.report, trace))
  const steps =
    explanation?.events.map((event) => toPageStep(event, trace)) ??
    (crash ? [toCrashStep(crash, report)] : [])
  const run = trace && buildRunData({ viewer: createViewer(trace, check, { explanation }), steps, bundle })
  const [source] = run ? [] : sanitizeData(listPageSources(bundle, []))
  return renderToString(
    <section id={report.task} className="stack report">
      {title !== undefined && <h2 className="task">{`${report.task} ${title}`}</h2>}
      <VerdictCard report={report} explanation={explanation && sanitizeData(explanation)} fileArg={fileArg} />
      {run && <EmbeddedPlayer run={run} />}
      <div className="columns">
        <Checks report={report} isExplained={explanation !== undefined} fileArg={fileArg} />
        <Measurements report={report} />
      </div>
      {source && <Source source={source} current={report.line} />}
    </section>,
  )
}

/** Without a recording, so the explanation has no code. */
function explainReport(report: Report, trace: Trace): Explanation | undefined {
  const check = findLeadingCheck(report)
  if (check === undefined) return undefined
  const diagnosis = report.mistakes.find((mistake) => mistake.check === check.id)
  return explainFailure(check, new Run(trace), { diagnosis })
}

function toPageStep(
  { at, text, eventId, node, arrow, calls }: ExplainedEvent,
  trace: Trace | undefined,
): PageStep {
  // The player's lists show a message when it arrives.
  const arrival = trace?.events.find(
    (event) => event.kind === 'deliver' && event.cause === eventId && event.at === at,
  )
  return {
    at,
    text,
    eventId: arrival?.id ?? eventId,
    node,
    focus: arrow && { from: arrow.from, to: arrow.to },
    source: calls?.[0]?.keyLine,
  }
}

function toCrashStep({ at = 0, steps }: CheckResult, { file, line }: Report): PageStep {
  return {
    at,
    node: findCauseStep(steps ?? [])?.node,
    source: line ? { file: basename(file), line } : undefined,
  }
}

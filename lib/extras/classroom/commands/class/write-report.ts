import { setImmediate } from 'node:timers/promises'
import { JunitStream } from '../../../../render/reporters/junit.ts'
import { formatVerdictLabel } from '../../../../render/wording/verdict-wording.ts'
import { buildGradebookRow, type GradebookRow } from '../../gradebook/gradebook.ts'
import {
  type ClassOverview,
  type RecordSummary,
  summarizeClass,
  summarizeRecord,
} from '../../gradebook/overview.ts'
import { selectResult } from '../../gradebook/policy.ts'
import { type ClassLearner, listLearners } from '../../intake/learners.ts'
import { renderClassPage, renderResultsPage } from '../../pages/class-page.tsx'
import { renderLearnerPage } from '../../pages/learner-page.ts'
import type { ClassManifest } from '../../records/records.ts'
import { listResultsPages, pageFile, type ReportFolder } from '../../report-folder.ts'
import {
  attemptsCsvHeader,
  buildClassSuites,
  gradesCsvHeader,
  renderAttemptsRows,
  renderGradebookCsv,
  renderGradesRows,
  renderSkippedCsv,
} from '../../text/class-files.ts'

/** Writes the learners' pages and the teacher's summaries from the saved attempts. The output is deterministic. */
export async function writeClassReport(
  folder: ReportFolder,
  manifest: ClassManifest,
  signal: AbortSignal,
): Promise<ClassOverview> {
  const learners = listLearners(manifest)
  const { summaries, gradebook } = await writeLearners(folder, learners, manifest, signal)
  const names = new Map(learners.flatMap(({ name, entries }) => entries.map(({ id }) => [id, name])))
  const files = manifest.files.map((file) => ({ ...file, learner: file.learner && names.get(file.learner) }))
  const overview = summarizeClass(summaries, { ...manifest, files }, ({ verdict }) =>
    formatVerdictLabel(verdict),
  )
  folder.write('index.html', renderClassPage(overview))
  for (const page of listResultsPages(overview.learners))
    folder.write(page.file, renderResultsPage(overview.tasks, page.learners))
  folder.write('gradebook.csv', renderGradebookCsv(manifest.tasks, gradebook))
  folder.write('skipped.csv', renderSkippedCsv(overview.skipped))
  folder.finish(manifest)
  return overview
}

/** Writes the files that need whole records. A large class's records don't fit in memory, so it reads one learner at a time. */
async function writeLearners(
  folder: ReportFolder,
  learners: ClassLearner[],
  manifest: ClassManifest,
  signal: AbortSignal,
) {
  const gradebook: GradebookRow[] = []
  const summaries: RecordSummary[] = []
  const junit = new JunitStream()
  const junitFile = folder.startFile('junit.xml', junit.renderHeader())
  const gradesFile = folder.startFile('grades.csv', gradesCsvHeader)
  const attemptsFile = folder.startFile('attempts.csv', attemptsCsvHeader)
  for (const learner of learners) {
    // Signal handlers run only between turns of the event loop.
    await setImmediate()
    signal.throwIfAborted()
    const history = folder.readHistory(learner, manifest)
    const results = manifest.tasks.map((task) => selectResult(learner, task, history))
    const records = results.map((result) => ({ ...result, learner: learner.name }))
    attemptsFile.append(renderAttemptsRows(learner.name, history.attempts, results))
    gradebook.push(buildGradebookRow(learner, manifest.tasks, records))
    folder.write(pageFile(learner.name), renderLearnerPage(learner.name, records))
    gradesFile.append(renderGradesRows(records))
    junitFile.append(junit.renderSuites(buildClassSuites(records)))
    summaries.push(...records.map(summarizeRecord))
  }
  junitFile.append(junit.footer)
  junitFile.overwriteStart(junit.renderHeader())
  junitFile.commit()
  gradesFile.commit()
  attemptsFile.commit()
  return { summaries, gradebook }
}

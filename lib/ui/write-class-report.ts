import { setImmediate } from 'node:timers/promises'
import { buildGradebook } from '../grading/class/gradebook.ts'
import {
  type ClassOverview,
  type RecordSummary,
  summarizeClass,
  summarizeRecord,
} from '../grading/class/overview.ts'
import type { ClassManifest } from '../grading/class/records.ts'
import { listResultsPages, pageFile, type ReportFolder } from '../grading/class/report-folder.ts'
import { renderClassPage, renderResultsPage } from './html/class/class-page.tsx'
import { renderLearnerPage } from './html/report-page.ts'
import { formatVerdictLabel } from './models/report/verdict-wording.ts'
import {
  buildClassSuites,
  gradesCsvHeader,
  renderGradebookCsv,
  renderGradesRows,
  renderSkippedCsv,
} from './text/reporters/class-files.ts'
import { JunitStream } from './text/reporters/junit.ts'

/** Writes the learners' pages and the teacher's summaries from the saved records. The output is deterministic. */
export async function writeClassReport(
  folder: ReportFolder,
  manifest: ClassManifest,
  signal: AbortSignal,
): Promise<ClassOverview> {
  const summaries = await writeLearners(folder, manifest, signal)
  const overview = summarizeClass(summaries, manifest, ({ verdict }) => formatVerdictLabel(verdict))
  folder.write('index.html', renderClassPage(overview))
  for (const page of listResultsPages(overview.learners))
    folder.write(page.file, renderResultsPage(overview.tasks, page.learners))
  folder.write('gradebook.csv', renderGradebookCsv(manifest.tasks, buildGradebook(manifest, overview)))
  folder.write('skipped.csv', renderSkippedCsv(overview.skipped))
  folder.finish(manifest)
  return overview
}

/** Writes the files that need whole records. A large class's records don't fit in memory, so it reads one learner at a time. */
async function writeLearners(
  folder: ReportFolder,
  manifest: ClassManifest,
  signal: AbortSignal,
): Promise<RecordSummary[]> {
  const summaries: RecordSummary[] = []
  const junit = new JunitStream()
  const junitFile = folder.startFile('junit.xml', junit.renderHeader())
  const gradesFile = folder.startFile('grades.csv', gradesCsvHeader)
  for (const learner of manifest.learners) {
    // Signal handlers run only between turns of the event loop.
    await setImmediate()
    signal.throwIfAborted()
    const records = manifest.tasks.map((task) => folder.readResult(learner, task))
    folder.write(pageFile(learner.name), renderLearnerPage(learner.name, records))
    gradesFile.append(renderGradesRows(records))
    junitFile.append(junit.renderSuites(buildClassSuites(records)))
    summaries.push(...records.map(summarizeRecord))
  }
  junitFile.append(junit.footer)
  junitFile.overwriteStart(junit.renderHeader())
  junitFile.commit()
  gradesFile.commit()
  return summaries
}

import { UserError } from '../common/user-error.ts'
import { type ClassOverview, summarizeClass } from '../grading/class/overview.ts'
import type { ClassManifest, ClassRecord } from '../grading/class/records.ts'
import { pageFile, type ReportFolder } from '../grading/class/report-folder.ts'
import { renderClassPage } from './html/class/class-page.tsx'
import { renderLearnerPage } from './html/report-page.ts'
import { formatVerdictLabel } from './models/report/verdict-wording.ts'
import { renderClassJunit, renderGradesCsv, renderSkippedCsv } from './text/reporters/class-files.ts'

/** Writes the learners' pages and the teacher's summaries from the saved records. The output is deterministic. */
export function writeClassReport(folder: ReportFolder, manifest: ClassManifest): ClassOverview {
  const records = manifest.learners.flatMap((learner) => {
    const learnerRecords = manifest.tasks.map((task) => {
      const record = folder.readRecord({ learner, task })
      if (record !== undefined) return record
      throw new UserError(
        'missing-record',
        `The result for ${learner} disappeared from ${folder.path}. Give each run its own --report folder.`,
      )
    })
    folder.write(pageFile(learner), renderLearnerPage(learner, learnerRecords))
    return learnerRecords.map(dropHtml)
  })
  const overview = summarizeClass(records, manifest, ({ verdict }) => formatVerdictLabel(verdict))
  folder.write('index.html', renderClassPage(overview))
  folder.write('grades.csv', renderGradesCsv(records))
  folder.write('skipped.csv', renderSkippedCsv(overview.skipped))
  folder.write('junit.xml', renderClassJunit(records))
  folder.finish(manifest)
  return overview
}

/** A large class's pages don't all fit in memory. */
function dropHtml(record: ClassRecord): ClassRecord {
  const { outcome } = record
  return outcome.kind === 'graded' ? { ...record, outcome: { ...outcome, section: '' } } : record
}

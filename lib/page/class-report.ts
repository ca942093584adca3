import { type ClassOverview, summarizeClass } from '../class/overview.ts'
import type { ClassManifest, ClassRecord } from '../class/records.ts'
import { pageFile, type ReportFolder } from '../class/report-folder.ts'
import { isInShard } from '../class/shard.ts'
import { UserError } from '../protocol/user-error.ts'
import { renderClassJunit, renderGradesCsv, renderSkippedCsv } from '../view/class/class-files.ts'
import { verdictName } from '../view/report/verdict-name.ts'
import { classPage, learnerPage } from './class-pages.ts'

/** Writes the learners' pages and the teacher's summaries from the saved records. Equal records give equal bytes. */
export function writeClassReport(folder: ReportFolder, manifest: ClassManifest): ClassOverview {
  const learners = manifest.learners.filter((learner) => isInShard(manifest.shard, learner))
  const records = learners.flatMap((learner) => {
    const own = manifest.tasks.map((task) => {
      const record = folder.readRecord({ learner, task })
      if (record !== undefined) return record
      throw new UserError(
        'missing-record',
        `The result for ${learner} disappeared from ${folder.path}. Give each run its own --report folder.`,
      )
    })
    folder.write(pageFile(learner), learnerPage(learner, own))
    return own.map(dropHtml)
  })
  const overview = summarizeClass(records, manifest, ({ verdict }) => verdictName(verdict))
  folder.write('index.html', classPage(overview))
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

import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { partition } from 'es-toolkit/array'
import { formatList } from '../../../../common/format.ts'
import { readIfExists } from '../../../../course/workspace/disk-error.ts'
import { JunitStream } from '../../../../render/reporters/junit.ts'
import { gradebookFile } from '../../gradebook/columns.ts'
import { buildGradebookRow, type GradebookRow } from '../../gradebook/gradebook.ts'
import {
  type ClassOverview,
  type RecordSummary,
  summarizeClass,
  summarizeRecord,
  type TypedGrade,
} from '../../gradebook/overview.ts'
import { selectResult } from '../../gradebook/policy.ts'
import type { TypedCells } from '../../gradebook/typed-cells.ts'
import { listTypedGrades } from '../../gradebook/typed-grades.ts'
import { type ClassLearner, listLearners } from '../../intake/learners.ts'
import { listLookalikes } from '../../intake/lookalikes.ts'
import { renderClassPage, renderResultsPage } from '../../pages/class-page.tsx'
import { renderLearnerPage } from '../../pages/learner-page.tsx'
import { readEdits } from '../../read-edits.ts'
import type { ClassManifest } from '../../records/records.ts'
import { listCanvasFiles, listResultsPages, pageFile, type ReportFolder } from '../../report-folder.ts'
import {
  attemptsCsvHeader,
  buildClassSuites,
  getCanvasId,
  gradesCsvHeader,
  renderAttemptsRows,
  renderCanvasCsv,
  renderGradebookCsv,
  renderGradesRows,
  renderSkippedCsv,
} from '../../text/class-files.ts'
import { CsvWriter } from './csv-writer.ts'
import { writeMoodleFiles } from './moodle-import.ts'

/** Writes the learners' pages and the teacher's summaries from the saved attempts. The output is deterministic. */
export async function writeClassReport(
  folder: ReportFolder,
  manifest: ClassManifest,
  signal: AbortSignal,
  notify: (message: string) => void,
): Promise<ClassOverview> {
  const learners = listLearners(manifest)
  const readGradebook = (): string => `${readIfExists(join(folder.path, gradebookFile))}`
  const before = readGradebook()
  // The teacher may have saved the gradebook while the class was being graded.
  const { typed, notices } = readEdits(folder, manifest)
  folder.saveTypedCells(typed)
  const { summaries, gradebook, typedGrades, withdrawn, gradesCsv, attemptsCsv } = await writeLearners(
    folder,
    learners,
    manifest,
    typed,
    signal,
  )
  const names = new Map(learners.flatMap(({ name, entries }) => entries.map(({ id }) => [id, name])))
  const files = manifest.files.map((file) => ({ ...file, learner: file.learner && names.get(file.learner) }))
  const overview = summarizeClass(summaries, { ...manifest, files }, typedGrades)
  folder.write('index.html', renderClassPage(overview))
  for (const page of listResultsPages(overview.learners))
    folder.write(page.file, renderResultsPage(overview.tasks, page.learners))
  const gradebookCsv = folder.startFile(
    gradebookFile,
    renderGradebookCsv(manifest.tasks, gradebook, typed.columns),
  )
  if (readGradebook() !== before) return writeClassReport(folder, manifest, signal, notify)
  gradebookCsv.commit()
  for (const notice of notices) notify(notice)
  if (withdrawn.size > 0)
    notify(
      `An attempt no longer counts, because its row of --map changed: ${formatList([...withdrawn], 50)}.`,
    )
  const csv = new CsvWriter(folder, manifest, notify)
  csv.write('grades.csv', gradesCsv)
  csv.write('attempts.csv', attemptsCsv)
  csv.write('skipped.csv', renderSkippedCsv(overview.skipped))
  writeCanvasFiles(csv, manifest, gradebook, notify)
  writeMoodleFiles(csv, manifest, gradebook, notify)
  folder.finish({ ...manifest, checksums: csv.checksums })
  return overview
}

/** Canvas gives a row without an ID to the first student with that name, so a possible namesake's row needs one. */
function writeCanvasFiles(
  csv: CsvWriter,
  manifest: ClassManifest,
  gradebook: GradebookRow[],
  notify: (message: string) => void,
): void {
  const files = listCanvasFiles(manifest)
  if (files.size === 0) return
  const lookalikes = new Set(listLookalikes(manifest).flat())
  const [unclear, clear] = partition(
    gradebook,
    (row) => lookalikes.has(row.learner.name) && getCanvasId(row) === '',
  )
  for (const [task, file] of files) csv.write(file, renderCanvasCsv(task, manifest.tasks, clear))
  const names = unclear.map(({ learner }) => learner.name)
  if (names.length > 0)
    notify(
      `The files for Canvas leave out ${formatList(names, 20)}, because Canvas could confuse their names. ` +
        `To include them, type their IDs into ${gradebookFile}, and run the command again.`,
    )
}

/** Writes the files that need whole records. A large class's records don't fit in memory, so it reads one learner at a time. */
async function writeLearners(
  folder: ReportFolder,
  learners: ClassLearner[],
  manifest: ClassManifest,
  typed: TypedCells,
  signal: AbortSignal,
) {
  const typedGrades: TypedGrade[] = []
  const gradebook: GradebookRow[] = []
  const summaries: RecordSummary[] = []
  const withdrawn = new Set<string>()
  const junit = new JunitStream()
  const junitFile = folder.startFile('junit.xml', junit.renderHeader())
  let gradesCsv = gradesCsvHeader
  let attemptsCsv = attemptsCsvHeader
  for (const learner of learners) {
    // Signal handlers run only between turns of the event loop.
    await setImmediate()
    signal.throwIfAborted()
    const history = folder.readHistory(learner, manifest)
    const results = manifest.tasks.map((task) => selectResult(learner, task, history))
    const records = results.map((result) => ({ ...result, learner: learner.name }))
    attemptsCsv += renderAttemptsRows(learner.name, history, results)
    for (const { task } of history.withdrawn) withdrawn.add(`${learner.name} (${task})`)
    const row = buildGradebookRow(learner, manifest.tasks, records, typed)
    gradebook.push(row)
    const grades = listTypedGrades(row, manifest.tasks, history.attempts)
    typedGrades.push(...grades)
    folder.write(pageFile(learner.name), renderLearnerPage(learner.name, records, grades))
    gradesCsv += renderGradesRows(records)
    junitFile.append(junit.renderSuites(buildClassSuites(records)))
    summaries.push(...records.map(summarizeRecord))
  }
  junitFile.append(junit.footer)
  junitFile.overwriteStart(junit.renderHeader())
  junitFile.commit()
  return { summaries, gradebook, typedGrades, withdrawn, gradesCsv, attemptsCsv }
}

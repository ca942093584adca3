// Writes the files that Moodle's "Upload grading worksheet" takes.
import { sum } from '../../../../common/collections.ts'
import { formatList } from '../../../../common/format.ts'
import { defaultPoints, type GradebookRow } from '../../gradebook/gradebook.ts'
import type { ClassManifest, Worksheet } from '../../records/records.ts'
import { listMoodleFiles } from '../../report-folder.ts'
import { byteOrderMark, renderCsv } from '../../text/class-files.ts'
import type { CsvWriter } from './csv-writer.ts'

const maxNamesShown = 200

/** Writes a file for each worksheet. */
export function writeMoodleFiles(
  csv: CsvWriter,
  manifest: ClassManifest,
  gradebook: GradebookRow[],
  notify: (message: string) => void,
): void {
  const files = listMoodleFiles(manifest)
  const emails = new Set(gradebook.map(({ learner }) => learner.entries[0].email))
  for (const sheet of manifest.worksheets ?? []) {
    const file = files.get(sheet)
    if (file === undefined || sheet.headings === undefined) {
      if (manifest.shard === undefined)
        notify(
          `There is no file to import into Moodle for ${sheet.name}, because its columns "Grade" and ` +
            '"Last modified (grade)" are missing or unreadable. Download it again in English, and upload the result in English too.',
        )
      continue
    }
    const { maxPoints, grades } = sumPoints(sheet, manifest, gradebook)
    const { maxGrade = Infinity } = sheet
    if (maxPoints !== undefined && sheet.maxGrade !== undefined && maxPoints !== maxGrade)
      notify(
        `Warning: the tasks in ${file} add up to ${maxPoints}, but the maximum grade in ${sheet.name} is ${maxGrade}. ` +
          'Set the weights with --points before you import it.',
      )
    // Moodle skips a grade that is out of range.
    const tooHigh = [...grades.values()].filter((grade) => grade > maxGrade).length
    if (tooHigh > 0) notify(`Warning: ${file} leaves out the grades above ${maxGrade} (${tooHigh} in all).`)
    const listNames = (isListed: (email: string) => boolean): string[] =>
      sheet.participants.filter(({ email }) => isListed(email)).map(({ name, email }) => name ?? email)
    const unseen = listNames((email) => !emails.has(email))
    if (maxPoints !== undefined && unseen.length > 0)
      notify(`Absent from every export, so left blank in ${file}: ${formatList(unseen, maxNamesShown)}.`)
    const zeros = listNames((email) => grades.get(email) === 0)
    if (zeros.length > 0)
      notify(
        `Moodle 5.3 ignores a 0 in an imported worksheet. After you import ${file}, ` +
          `you may have to enter 0 by hand for ${formatList(zeros, maxNamesShown)}.`,
      )
    // Any other column could reset a learner's feedback to what it was when the worksheet was downloaded.
    const rows = sheet.participants.map(({ identifier, email, modified }) => {
      const grade = grades.get(email)
      return [identifier, grade === undefined || grade > maxGrade ? '' : String(grade), modified]
    })
    csv.write(file, byteOrderMark + renderCsv([sheet.headings, ...rows]))
  }
}

/** `grades` are by email address, and lack a learner with any blank. `maxPoints` is undefined until a task is graded. */
type AssignmentPoints = { maxPoints: number | undefined; grades: Map<string, number> }

/** An assignment's tasks are those that its participants' submissions were graded for. */
function sumPoints(sheet: Worksheet, { tasks }: ClassManifest, gradebook: GradebookRow[]): AssignmentPoints {
  const ids = new Set(sheet.participants.map(({ id }) => id))
  const entries = gradebook
    .flatMap(({ learner }) => learner.entries)
    .filter(({ account, role, source }) =>
      role ? sheet.sources.includes(source) : account?.platform === 'moodle' && ids.has(account.id),
    )
  const numbers = new Set(entries.flatMap((entry) => entry.tasks))
  const grades = new Map<string, number>()
  if (numbers.size === 0) return { maxPoints: undefined, grades }
  const select = <Item>(items: Item[]): Item[] =>
    items.filter((_, index) => numbers.has(tasks[index]?.task ?? ''))
  const total = (amounts: number[]): number => Number(sum(amounts).toFixed(2))
  for (const { learner, points } of gradebook) {
    const { email } = learner.entries[0]
    const amounts = select(points)
    if (email && amounts.every((amount) => amount !== undefined)) grades.set(email, total(amounts))
  }
  return { maxPoints: total(select(tasks).map(({ points = defaultPoints }) => points)), grades }
}

import { UserError } from '../../../common/user-error.ts'
import type { ClassManifest } from '../records/records.ts'
import { readCsvRows } from './mapping.ts'

/** Reads Moodle's grading worksheets, whose headings depend on the language. Throws a UserError if one is unusable. */
export function readWorksheets(files: string[]): ClassManifest['emails'] {
  const rows = files.flatMap((file) => {
    const [headings = [], ...participants] = readCsvRows(file)
    // Learners choose their names, so a name that looks like an address must not be taken for one.
    const column = headings.findIndex((heading) => /mail|correo|courriel/i.test(heading))
    const seen = new Set<string>()
    return participants.map((row) => {
      const [id] = /\d+$/.exec(row[0] ?? '') ?? []
      const email = row[column]?.toLowerCase()
      if (id && email?.includes('@') && !seen.has(email)) {
        seen.add(email)
        return [`moodle:${id}`, email]
      }
      throw new UserError(
        'no-worksheet',
        `${file} should have an "Identifier" and a unique "Email address" in each row, ` +
          `as in "Participant 101,ada@example.edu", but has "${row.join()}".`,
      )
    })
  })
  return Object.fromEntries(rows)
}

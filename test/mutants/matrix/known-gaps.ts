import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { defects } from '../defects/index.ts'
import { type Cell, isGap } from './cells.ts'

/** Rewrites the rows of the table under "Known gaps" in docs/grading.md. */
export function writeKnownGaps(cells: Cell[]): void {
  const file = path.join(findPackageRoot(), 'docs/grading.md')
  const rows = defects
    .flatMap(({ name, summary }) =>
      cells
        .filter((cell) => cell.defect === name && isGap(cell))
        .map(({ task }) => `| ${task} | ${summary} | \`${name}\` |\n`),
    )
    .sort()
  const table = /(## Known gaps\n[\s\S]*?--- \|\n)(\|.*\n)*/
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(table, (_, heading) => heading + rows.join('')),
  )
}

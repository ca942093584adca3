import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { defects } from '../defects/index.ts'
import { type Cell, isGap } from './cells.ts'

/** Rewrites the list of injected defects under "Known gaps" in docs/grading.md. */
export function writeKnownGaps(cells: Cell[]): void {
  const file = path.join(findPackageRoot(), 'docs/grading.md')
  const rows = defects
    .flatMap(({ name, summary }) =>
      cells
        .filter((cell) => cell.defect === name && isGap(cell))
        .map(({ task }) => `| ${task} | ${summary} | \`${name}\` |\n`),
    )
    .sort()
  const table = '| Task | What the program does | Defect |\n| --- | --- | --- |\n'
  const text =
    rows.length === 0
      ? 'Every defect that can break a rule of its task fails on seed 1.\n'
      : `Each of these can break a rule of its task, but passes on seed 1.\n\n${table}${rows.join('')}`
  const list = /(?<=### Found by injecting defects\n\n.*\n\n)[\s\S]*?(?=\nThese lists)/
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(list, () => text),
  )
}

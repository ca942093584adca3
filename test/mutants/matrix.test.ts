import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { selectTasks } from '../support/select-tasks.ts'
import { explainExemption } from './defects/defect.ts'
import { defects } from './defects/index.ts'
import { isGap, needsReview, readCells } from './matrix/cells.ts'
import { editSolution } from './matrix/inject.ts'

const tasks = selectTasks([])
const cells = readCells()
const applicable = defects.flatMap((defect) =>
  tasks.filter(({ number }) => !explainExemption(defect, number)).map((task) => ({ defect, task })),
)

it('has one result for each cell that is not exempt', () => {
  expect(cells.map(({ defect, task }) => `${defect} ${task}`).sort()).toEqual(
    applicable.map(({ defect, task }) => `${defect.name} ${task.number}`).sort(),
  )
})

it('has no errors or unreviewed survivors', () => {
  expect(cells.filter(needsReview)).toEqual([])
})

it('has edits that still fit the solutions', () => {
  for (const { defect, task } of applicable) expect(() => editSolution(task, defect)).not.toThrow()
})

it('has the same known gaps as docs/grading.md', () => {
  const guide = readFileSync(new URL('../../docs/grading.md', import.meta.url), 'utf8')
  const section = guide.split(/^## /m).find((text) => text.startsWith('Known gaps\n'))
  expect(section).toBeDefined()
  const documented = [...String(section).matchAll(/^\| (\S+) \|.*\| `(.+)` \|$/gm)].map(
    ([, task, defect]) => `${defect} ${task}`,
  )
  expect(documented.sort()).toEqual(
    cells
      .filter(isGap)
      .map(({ defect, task }) => `${defect} ${task}`)
      .sort(),
  )
})

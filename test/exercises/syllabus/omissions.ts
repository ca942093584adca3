import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { listPrograms } from '../../../lib/course/track/solutions.ts'
import { isRequiredFailure } from '../../../lib/grading/evaluate/evaluate.ts'
import { setUpMutants } from '../../support/mutants.ts'

/** `file` is relative to the task's solutions folder. `edit` replaces one string in its source with another. */
export type Omission = [
  task: string,
  requirement: string,
  file: string,
  check: string,
  scenario: string,
  edit?: [from: string, to: string],
]

/** Tests that each program, which omits something that the syllabus asks for, fails that required check. */
export async function testOmissions(part: string, omissions: Omission[]): Promise<void> {
  const loadTask = await setUpMutants()
  const tasks = allTasks(loadTrack()).filter(({ number }) => number.startsWith(`${part}.`))

  describe(`the syllabus of part ${part}`, () => {
    it.each(omissions)('%s requires the learner to %s, so %s fails %s', async (...omission) => {
      const [task, , file, check, scenario, [from, to] = ['', '']] = omission
      const evaluations = await (await loadTask(task)).gradeMutant(file, from, to, scenario)
      const failures = evaluations.flatMap(({ findings }) => findings.filter(isRequiredFailure))
      expect(failures.map((failure) => failure.check.id)).toContain(check)
    })

    it.each(tasks)('covers task $number and all of its shortcuts', (task) => {
      const files = omissions.filter(([number]) => number === task.number).map(([, , file]) => file)
      const shortcuts = listPrograms(task, 'shortcuts').map((file) => `shortcuts/${path.basename(file)}`)
      expect(files).not.toEqual([])
      expect(files).toEqual(expect.arrayContaining(shortcuts))
    })
  })
}

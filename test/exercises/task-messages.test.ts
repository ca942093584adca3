import { join } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { updateAdvice } from '../support/stored.ts'
import { renderTaskMessages } from './render-task-messages.ts'

const tasks = await Promise.all(
  allTasks(loadTrack()).map(async ({ number, title, folder }) => {
    const grader: Grader = (await import(join(folder, 'grader', 'grader.ts'))).default
    return { number, title, grader }
  }),
)

it('has a reply schema for exactly the requests in each contract', () => {
  for (const { number, grader } of tasks)
    expect(Object.keys(grader.replySchemas).sort(), number).toEqual(Object.keys(grader.contract).sort())
})

it('keeps task-messages.ts in sync with the graders', async () => {
  await expect(renderTaskMessages(tasks), updateAdvice).toMatchFileSnapshot(
    '../../exercises/task-messages.ts',
  )
})

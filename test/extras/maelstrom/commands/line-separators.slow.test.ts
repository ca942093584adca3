import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'

it("passes a real process that uses Node's readline, which ends a line at a character in the task's data", async () => {
  const cwd = createTempDir({
    'echo.cjs': `require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body: { type, msg_id, echo } } = JSON.parse(line)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: type + '_ok', in_reply_to: msg_id, echo } }))
    })`,
  })
  expect((await runWorkbench('grade 0.1 --real --file echo.cjs', { cwd })).code).toBe(0)
})

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

it('an error is told with its line, the message in hand, what was special in the run, and how to run it again', async () => {
  const file = join(createTempDir(), 'mine.ts')
  writeFileSync(
    file,
    `export default function (node) {
  node.on('broadcast', ({ message }) => {
    node.send(node.peers[0].trim(), { type: 'broadcast', message })
  })
}
`,
  )
  const { code, stdout } = await runWorkbench(['grade', '1.1', '--file', file], { env: { COLUMNS: '300' } })
  expect(code).toBe(1)
  expect(stdout).toContain(
    'mine.ts:3:29: TypeError: Cannot read properties of undefined (reading \'trim\'). It was thrown in the handler of "broadcast" on n1 at 0 ms of simulated time and nothing caught it. It was handling {"type":"broadcast","message":0,"msg_id":2} from c1. n1 is alone in this run: it has no peers.',
  )
  expect(stdout).toContain("> 3 |     node.send(node.peers[0].trim(), { type: 'broadcast', message })")
  expect(stdout).toContain(
    `Replay it (one-node, seed 1001): npx workbench replay 1.1-one-node-s1001 --file ${file}`,
  )
})

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

it('reports an uncaught error with its location, triggering message, context and replay command', async () => {
  const source = `export default function (node) {
  node.on('broadcast', ({ message }) => {
    node.send(node.peers[0].trim(), { type: 'broadcast', message })
  })
}
`
  const file = join(createTempDir({ 'mine.ts': source }), 'mine.ts')
  const { code, stdout } = await runWorkbench(['grade', '1.1', '--file', file], { env: { COLUMNS: '300' } })
  expect(code).toBe(1)
  expect(stdout).toContain("mine.ts:3:29: TypeError: Cannot read properties of undefined (reading 'trim')")
  expect(stdout).toContain('{"type":"broadcast","message":0,"msg_id":2}')
  expect(stdout).toMatch(/no\speers/)
  expect(stdout).toContain("> 3 |     node.send(node.peers[0].trim(), { type: 'broadcast', message })")
  expect(stdout).toContain(`npx workbench replay 1.1-one-node-s1001 --file ${file}`)
})

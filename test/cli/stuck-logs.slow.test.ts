import { describe, expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

const cwd = createTempDir({
  'typo.cjs': `const peers = {}
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      // This uses up the node's share of the run's logs.
      if (body.type === 'init') for (let index = 0; index < 1000; index++) console.error('starting')
      while (body.type === 'echo')
        try {
          peers.cal()
        } catch (error) {
          console.error(error)
        }
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }))
    })`,
  'slow.js': `export default (node) => node.on('echo', () => {
    for (let count = 0; ; count++) if (count % 1e7 === 0) console.log('waiting')
  })`,
  'flood.js':
    "export default (node) => node.on('echo', () => { for (const text = 'waiting'; ; ) console.log(text) })",
})

describe('a handler that never returns', () => {
  it('shows its logs, even if the run had no room for more', async () => {
    const args = 'test -w echo --node-count 1 --log-stderr --json --bin typo.cjs'
    const { stdout, stderr } = await runWorkbench(args, { cwd })
    expect(stderr).toContain('n0: TypeError: peers.cal is not a function')
    expect(JSON.parse(stdout).fatalError).toMatch(/peers\.cal is not a function$/)
  })

  it('is stopped although it keeps logging', async () => {
    const { stdout } = await runWorkbench('test -w echo --node-count 1 --json --bin slow.js', { cwd })
    expect(JSON.parse(stdout).fatalError).toMatch(/unresponsive.*waiting$/)
  })

  it("has its log quoted in a task's report", async () => {
    const { stdout } = await runWorkbench('replay 0.1-one-client-s1001 --file flood.js', { cwd })
    expect(stdout).toMatch(/logged:\s+waiting/)
  })
})

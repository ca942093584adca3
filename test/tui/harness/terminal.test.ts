import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createTempDir } from '../../cli/workbench.ts'
import { startInTerminal } from './terminal.ts'

it('keeps output that was still unread when the process exited', async () => {
  const done = join(createTempDir(), 'done')
  const script = `process.stdout.write('x'.repeat(6000) + 'END'); require('fs').writeFileSync(process.argv[1], '')`
  const terminal = startInTerminal(process.execPath, ['-e', script, done], { columns: 80, rows: 24 }, {})
  // Blocks the event loop, as an overloaded machine would.
  const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
  while (!existsSync(done)) block(20)
  block(300)
  await terminal.exited
  expect(terminal.output()).toHaveLength(6003)
})

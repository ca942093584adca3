import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createTempDir, spawnWorkbench } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'

it.skipIf(isWindows)("doesn't wait for a detached child that holds a node's pipes", async () => {
  const cwd = createTempDir({
    'node.cjs': `const options = { detached: true, stdio: 'inherit' }
      const { pid } = require('child_process').spawn('sh', ['-c', 'sleep 15; touch done'], options)
      require('fs').writeFileSync('pid', String(pid))
      process.exit(1)`,
  })
  await spawnWorkbench(['test', '-w', 'echo', '--node-count', '1', '--real', '--bin', 'node.cjs'], { cwd })
  expect(existsSync(join(cwd, 'done'))).toBe(false)
  process.kill(-Number(readFileSync(join(cwd, 'pid'), 'utf8')))
})

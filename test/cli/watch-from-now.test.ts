import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { watchFromNow } from '../../lib/cli/watch.ts'
import { newFolder } from './workbench.ts'

it('reports a save that comes before the watcher is ready', async () => {
  const file = join(newFolder({ 'node.ts': '' }), 'node.ts')
  const onChange = vi.fn()
  onTestFinished(watchFromNow(file, onChange))
  writeFileSync(file, 'changed')
  await vi.waitFor(() => expect(onChange).toHaveBeenCalled(), { timeout: 30_000 })
})

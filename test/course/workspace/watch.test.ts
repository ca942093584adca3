import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { startWatching } from '../../../lib/course/workspace/watch.ts'
import { createTempDir } from '../../cli/workbench.ts'

it('reports a save that comes before the watcher is ready', async () => {
  const file = join(createTempDir({ 'node.ts': '' }), 'node.ts')
  const onChange = vi.fn()
  onTestFinished(startWatching(file, onChange))
  writeFileSync(file, 'changed')
  await vi.waitFor(() => expect(onChange).toHaveBeenCalled(), { timeout: 30_000 })
})

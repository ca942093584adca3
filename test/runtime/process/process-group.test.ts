import { once } from 'node:events'
import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { findExecutable } from '../../../lib/runtime/process/find-executable.ts'
import {
  getGroupId,
  killGroup,
  killGroupsSync,
  spawnGroup,
} from '../../../lib/runtime/process/process-group.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'

it.each([
  ['killGroup', killGroup],
  ['killGroupsSync', (group: number | undefined) => killGroupsSync([group])],
])('%s kills a wrapper script from the PATH, and its child', async (_name, kill) => {
  const cwd = createTempDir({
    'child.cjs': "console.log('ready'); setTimeout(() => console.error('survived'), 20_000)",
    wrapper: `#!/bin/sh\n"${process.execPath}" child.cjs\nexit`,
    'wrapper.cmd': `@"${process.execPath}" child.cjs\r\n`,
  })
  if (!isWindows) chmodSync(join(cwd, 'wrapper'), 0o755)
  const child = spawnGroup(findExecutable('wrapper', { PATH: cwd }) as string, [], { cwd })
  const stderr = text(child.stderr as Readable)
  await once(child.stdout as Readable, 'data')
  await kill(getGroupId(child))
  expect(await stderr).toBe('')
})

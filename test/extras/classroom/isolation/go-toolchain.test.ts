import { chmodSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { prepareGoToolchain } from '../../../../lib/extras/classroom/isolation/go-toolchain.ts'
import { createTempDir } from '../../../cli/workbench.ts'

afterEach(() => vi.unstubAllEnvs())

it.skipIf(process.platform === 'win32')('rejects an older Go', async () => {
  const folder = createTempDir({ go: `#!/bin/sh\necho '{ "GOVERSION": "go1.26.8" }'` })
  chmodSync(path.join(folder, 'go'), 0o755)
  vi.stubEnv('PATH', folder)
  await expect(prepareGoToolchain(folder, { kind: 'processes', reason: '' })).rejects.toMatchObject({
    code: 'old-go',
    exitCode: 3,
  })
})

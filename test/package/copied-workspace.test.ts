import { exec } from 'node:child_process'
import { once } from 'node:events'
import { cpSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { createTempDir, spawnWorkbench } from '../cli/workbench.ts'
import { readTree } from '../support/read-tree.ts'
import { createCleanEnv, repository } from './npm.ts'

const folder = createTempDir()
const workspace = join(folder, 'copy')

beforeAll(async () => {
  await spawnWorkbench(['start'], { cwd: folder, env: { WORKBENCH_COMMAND: 'my-launcher' } })
  const cwd = join(folder, 'gossip-workspace')
  const { stdout } = await promisify(exec)('git init -q && git ls-files --others --exclude-standard', { cwd })
  for (const file of stdout.trim().split('\n')) cpSync(join(cwd, file), join(workspace, file))
})

it('says how to install the workbench, and names neither this machine nor a command that downloads', () => {
  const text = readTree(workspace).join('\n')
  expect(text).toContain('npm install --global path/to/gossip-workbench-<version>.tgz')
  expect(text).not.toMatch(/npx (gossip-)?workbench|my-launcher/)
  for (const path of [repository, folder]) expect(text).not.toContain(path)
})

it("stops `npx workbench` from downloading someone else's package", async () => {
  const requests: string[] = []
  const registry = createServer(({ url = '', headers }, response) => {
    requests.push(url)
    const dist = { tarball: `http://${headers.host}/workbench.tgz` }
    const manifest = { name: 'workbench', version: '1.0.0', bin: { workbench: 'main.js' }, dist }
    response.statusCode = url === '/workbench' ? 200 : 404
    response.end(JSON.stringify({ name: 'workbench', versions: { '1.0.0': manifest } }))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void registry.close())
  await once(registry, 'listening')
  const env = {
    ...createCleanEnv(),
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}`,
    npm_config_noproxy: '127.0.0.1',
    npm_config_cache: createTempDir(),
    // These hide the user's own settings, which may also forbid the download, and any global installation.
    npm_config_userconfig: join(createTempDir(), 'npmrc'),
    npm_config_prefix: createTempDir(),
  }
  await expect(
    promisify(exec)('npx workbench start', { cwd: join(workspace, '1-naive-broadcast'), env }),
  ).rejects.toThrow()
  expect(requests).toContain('/workbench')
  expect(requests).not.toContain('/workbench.tgz')
})

// @ts-check
import { execFile } from 'node:child_process'
import { mkdtempDisposable, readdir, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { resolvePackageBin, root } from './modules.mjs'

/**
 * Builds the .d.ts files of `gossip-workbench/testing`.
 * @returns {Promise<[relativePath: string, text: string][]>}
 */
export async function buildTestingDeclarations() {
  await using temp = await mkdtempDisposable(path.join(tmpdir(), 'gossip-workbench-types-'))
  const flags = '--ignoreConfig --declaration --emitDeclarationOnly --noCheck --lib esnext --rootDir lib'
  const args = [...flags.split(' '), '--outDir', temp.path, 'lib/testing/api.ts']
  await promisify(execFile)(process.execPath, [resolvePackageBin('typescript', 'tsc'), ...args], {
    cwd: root,
  })
  const files = (await readdir(temp.path, { recursive: true })).filter((file) => file.endsWith('.d.ts'))
  return await Promise.all(
    files.map(async (file) => [file, await readFile(path.join(temp.path, file), 'utf8')]),
  )
}

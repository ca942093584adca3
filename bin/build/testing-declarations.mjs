// @ts-check
import { execFile } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { resolvePackageBin, root } from './modules.mjs'

/**
 * Builds the .d.ts files of `gossip-workbench/testing`.
 * @returns {Promise<[relativePath: string, text: string][]>}
 */
export async function buildTestingDeclarations() {
  const outDir = await mkdtemp(path.join(tmpdir(), 'gossip-workbench-types-'))
  const flags = '--ignoreConfig --declaration --emitDeclarationOnly --noCheck --lib esnext --rootDir lib'
  const args = [...flags.split(' '), '--outDir', outDir, 'lib/testing/api.ts']
  try {
    await promisify(execFile)(process.execPath, [resolvePackageBin('typescript', 'tsc'), ...args], {
      cwd: root,
    })
    const files = (await readdir(outDir, { recursive: true })).filter((file) => file.endsWith('.d.ts'))
    return await Promise.all(
      files.map(async (file) => [file, await readFile(path.join(outDir, file), 'utf8')]),
    )
  } finally {
    await rm(outDir, { recursive: true, force: true })
  }
}

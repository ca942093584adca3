// @ts-check
import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { resolvePackageBin, root } from './modules.mjs'

/** Builds the .d.ts file for learners: the node API plus the sandbox's globals. */
export async function buildDeclarations() {
  const [api, globals] = await Promise.all([
    emitDeclarations('lib/simulator/node/api.ts'),
    readFile(path.join(root, 'lib/simulator/node/globals.d.ts'), 'utf8'),
  ])
  // The API's exports already make the file a module, so `export {}` is redundant.
  return `${api.trim()}\n\n${globals.replace(/^export \{\}\n+/m, '').trim()}\n`
}

const tsc = resolvePackageBin('typescript', 'tsc')
const options = [
  '--ignoreConfig',
  '--declaration',
  '--emitDeclarationOnly',
  '--target',
  'es2023',
  '--types',
  '',
]

/** @param {string} file */
async function emitDeclarations(file) {
  const outDir = await mkdtemp(path.join(tmpdir(), 'gossip-workbench-types-'))
  try {
    await promisify(execFile)(process.execPath, [tsc, ...options, '--outDir', outDir, file], { cwd: root })
    return await readFile(path.join(outDir, path.basename(file).replace(/\.ts$/, '.d.ts')), 'utf8')
  } finally {
    await rm(outDir, { recursive: true, force: true })
  }
}

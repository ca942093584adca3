// @ts-check
import { execFile } from 'node:child_process'
import { mkdtempDisposable, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { resolvePackageBin, root } from './modules.mjs'

/**
 * The built-ins of Node.js 26 beyond ES2024. ESNext also declares some that it lacks, such as `Math.sumPrecise`.
 * They're listed here because upgrades rewrite the declarations, but not the learner's tsconfig.json. Editors with
 * TypeScript 6 know a part of ES2026 only by its `esnext` name.
 */
const libraries = [
  'es2025',
  'es2026.iterator',
  'es2026.json',
  'esnext.array',
  'esnext.collection',
  'esnext.disposable',
  'esnext.error',
  'esnext.typedarrays',
]

/** Builds the .d.ts file for learners: the node API, the tasks' message types and the sandbox's globals. */
export async function buildDeclarations() {
  const [api, messages, globals] = await Promise.all([
    emitDeclarations('lib/simulator/node/api.ts'),
    readFile(path.join(root, 'exercises/task-messages.ts'), 'utf8'),
    readFile(path.join(root, 'lib/simulator/node/globals.d.ts'), 'utf8'),
  ])
  const parts = [
    libraries.map((name) => `/// <reference lib="${name}" />`).join('\n'),
    // The tasks augment an empty interface. One file can declare it whole.
    api.replace('interface TaskMessages {\n}', () =>
      messages.slice(messages.indexOf('interface '), messages.lastIndexOf('}')).replace(/^ {2}/gm, ''),
    ),
    // The API's exports already make the file a module, so `export {}` is redundant.
    globals.replace(/^export \{\}\n+/m, ''),
  ]
  return `${parts.map((part) => part.trim()).join('\n\n')}\n`
}

const tsc = resolvePackageBin('typescript', 'tsc')
const options = [
  '--ignoreConfig',
  '--declaration',
  '--emitDeclarationOnly',
  '--target',
  'esnext',
  '--types',
  '',
]

/** @param {string} file */
async function emitDeclarations(file) {
  await using temp = await mkdtempDisposable(path.join(tmpdir(), 'gossip-workbench-types-'))
  await promisify(execFile)(process.execPath, [tsc, ...options, '--outDir', temp.path, file], { cwd: root })
  return await readFile(path.join(temp.path, path.basename(file).replace(/\.ts$/, '.d.ts')), 'utf8')
}

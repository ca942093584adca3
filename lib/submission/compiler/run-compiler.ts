import { once } from 'node:events'
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { findPackageRoot, getDeclarationsPath } from '../../course/track/root.ts'
import { ignoreDiskError } from '../../course/workspace/disk-error.ts'
import { getGroupId, killGroupsSync, spawnGroup } from '../../runtime/process/process-group.ts'
import type { SourceLocation } from '../../runtime/program/source-location.ts'

/** `message` has a further line for each of the compiler's reasons. */
export type CompilerError = SourceLocation & { column: number; code: number; message: string }

/**
 * The script of the installation's own compiler. It runs outside the sandbox, so we never look beside the program, which
 * may be someone else's. Its native part is an optional package, which some platforms and installations lack.
 */
export function findCompiler(root = findPackageRoot()): string | undefined {
  try {
    const manifest = createRequire(join(root, 'package.json')).resolve('typescript/package.json')
    createRequire(manifest).resolve(`@typescript/typescript-${process.platform}-${process.arch}/package.json`)
    return join(dirname(manifest), 'bin', 'tsc')
  } catch {
    return undefined
  }
}

/** Type-checks `files` and their imports, if there's a compiler. `signal` kills it. */
export async function runCompiler(files: string[], signal: AbortSignal): Promise<CompilerError[]> {
  signal.throwIfAborted()
  const script = findCompiler()
  if (script === undefined) return []
  const args = [script, '--project', '.', '--pretty', 'false']
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'gossip-workbench-tsc-')))
  let group: number | undefined
  // Synchronous, because the process exits right after Ctrl-C.
  const cleanUp = () => {
    killGroupsSync([group])
    group = undefined
    // Windows locks the folder until the compiler has exited.
    ignoreDiskError(() => rmSync(folder, { recursive: true, force: true }))
  }
  signal.addEventListener('abort', cleanUp)
  try {
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(createConfig(files)))
    // TypeScript 7's script starts a native program, so it takes a group to kill both.
    const child = spawnGroup(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] })
    group = getGroupId(child)
    const [output] = await Promise.all([child.stdout ? text(child.stdout) : '', once(child, 'close')])
    group = undefined
    signal.throwIfAborted()
    return parseErrors(output, folder)
  } finally {
    signal.removeEventListener('abort', cleanUp)
    cleanUp()
  }
}

/** Like the build, this ignores the learner's tsconfig.json. A file outside a workspace has none. */
function createConfig(files: string[]) {
  const compilerOptions = {
    target: 'ESNext',
    // Our declarations add the newer built-ins that Node.js has.
    lib: ['ES2024'],
    types: [],
    module: 'ESNext',
    moduleResolution: 'bundler',
    moduleDetection: 'force',
    strict: true,
    allowJs: true,
    checkJs: true,
    noEmit: true,
    noErrorTruncation: true,
    skipLibCheck: true,
    paths: { 'gossip-workbench': [getDeclarationsPath()] },
  }
  return { compilerOptions, files: [...files.map((file) => realpathSync(file)), getDeclarationsPath()] }
}

/** Reads the errors that `tsc --pretty false` prints. */
function parseErrors(output: string, folder: string): CompilerError[] {
  return [...output.matchAll(/^(\S.*?)\((\d+),(\d+)\): error TS(\d+): (.*(?:\r?\n .*)*)/gm)].map(
    ([, file = '', line, column, code, message = '']) => ({
      file: resolve(folder, file),
      line: Number(line),
      column: Number(column),
      code: Number(code),
      message,
    }),
  )
}

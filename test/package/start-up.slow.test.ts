import { isBuiltin } from 'node:module'
import type { Metafile } from 'esbuild'
import { beforeAll, describe, expect, it } from 'vitest'
import { buildCommandLine, buildRunner } from '../../bin/build/bundles.mjs'
import { listBundledPackages } from '../../bin/build/licenses.mjs'

let commandLine: Metafile
let runner: Metafile

beforeAll(async () => {
  const builds = await Promise.all([buildCommandLine(), buildRunner()])
  commandLine = builds[0].metafile
  runner = builds[1].metafile
})

describe('before a command runs', () => {
  it('only commander and chalk have been loaded', () => {
    const loaded = listStartupFiles()
    expect(packagesIn(commandLine, loaded).sort()).toEqual(['chalk', 'commander'])
  })

  it('esbuild has not been loaded either', () => {
    const loaded = listStartupFiles()
    expect(externalImports(commandLine, loaded).filter((file) => !isBuiltin(file))).toEqual([])
  })
})

describe('a grader', () => {
  it('loads no package except the RNG, fast-check and es-toolkit, and mathjs if it runs statistical tests', () => {
    const graders = Object.keys(commandLine.outputs).filter((file) => file.endsWith('/grader.js'))
    expect(graders).not.toEqual([])
    for (const grader of graders) {
      const usesStatistics = /random-gossip|gossip-fanout|fanout-probability|phi-accrual/.test(grader)
      const allowed = [
        'pure-rand',
        'fast-check',
        'es-toolkit',
        ...(usesStatistics ? ['mathjs', 'typed-function'] : []),
      ]
      expect(allowed, grader).toEqual(
        expect.arrayContaining(packagesIn(commandLine, staticClosure(commandLine, grader))),
      )
    }
  })
})

describe('the runner', () => {
  it('is a single file that imports only Node built-ins', () => {
    expect(Object.keys(runner.outputs)).toEqual(['dist/runner.cjs'])
    const imported = externalImports(runner, ['dist/runner.cjs'])
    expect(imported.filter((file) => !isBuiltin(file))).toEqual([])
  })
})

const listStartupFiles = () => staticClosure(commandLine, 'dist/main.js')

/** An output file and its transitive static imports. */
function staticClosure({ outputs }: Metafile, entry: string): string[] {
  const closure = new Set([entry])
  // Set iteration also visits entries added during the loop.
  for (const file of closure) {
    for (const { path, kind, external } of outputs[file]?.imports ?? []) {
      if (kind === 'import-statement' && external !== true) closure.add(path)
    }
  }
  return [...closure]
}

function externalImports({ outputs }: Metafile, files: string[]): string[] {
  const imports = files.flatMap((file) => outputs[file]?.imports ?? [])
  return imports
    .filter(({ kind, external }) => external === true && kind !== 'dynamic-import')
    .map(({ path }) => path)
}

function packagesIn({ inputs, outputs }: Metafile, files: string[]): string[] {
  const chosen = Object.entries(outputs).filter(([file]) => files.includes(file))
  const folders = listBundledPackages({ inputs, outputs: Object.fromEntries(chosen) })
  return [...new Set(folders)].map((folder) => folder.replace('node_modules/', '')).sort()
}

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { parse } from 'acorn'
import { transformSync } from 'esbuild'
import { afterAll, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../../lib/course/track/solutions.ts'
import { readStub } from '../../../../lib/course/track/stubs.ts'
import type { Task } from '../../../../lib/course/track/task.ts'
import { findShippedMatch } from '../../../../lib/extras/classroom/copies/find-match.ts'
import { readShippedIndex } from '../../../../lib/extras/classroom/copies/shipped-index.ts'
import { bundleProgram } from '../../../../lib/runtime/kinds/bundle.ts'
import type { Bundle } from '../../../../lib/runtime/program/bundle.ts'
import { readProgram } from '../../../support/program-files.ts'

const root = findPackageRoot()
const index = readShippedIndex(root)
const tasks = allTasks(loadTrack())
const getTask = (number: string) => tasks.find((task) => task.number === number) as Task
const readSolution = (task: Task) => readFileSync(solutionFile(task), 'utf8')
const folder = mkdtempSync(path.join(tmpdir(), 'copies-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function findMatch(source: string, task: Task, shipped = index) {
  const file = path.join(folder, 'submission.ts')
  writeFileSync(file, source)
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') throw new Error(bundled.error.message)
  return findShippedMatch(bundled.bundle, task, shipped)
}

const stripTypesAndComments = (source: string) => transformSync(source, { loader: 'ts' }).code

function renameAndReformat(source: string): string {
  const options = { minifyIdentifiers: true, minifyWhitespace: true, mangleProps: /./ }
  return transformSync(source, { loader: 'ts', format: 'esm', ...options }).code
}

/** Moves the exported function's helpers and handlers to its end, in reverse order. */
function reorderFunctions(source: string): string {
  const code = stripTypesAndComments(source)
  const { body } = parse(code, { ecmaVersion: 'latest', sourceType: 'module' })
  const main = body.find((node) => node.type === 'ExportDefaultDeclaration')?.declaration
  if (main?.type !== 'FunctionDeclaration') throw new Error('expected an exported function')
  const statements = main.body.body.map(({ start, end }) => code.slice(start, end))
  const functions = statements.filter((text) => /^(async |function |node\.)/.test(text))
  const reordered = [...statements.filter((text) => !functions.includes(text)), ...functions.toReversed()]
  return `${code.slice(0, main.body.start)}{${reordered.join('\n')}}${code.slice(main.body.end)}`
}

const disguises: Record<string, (source: string) => string> = {
  none: (source) => source,
  stripTypesAndComments,
  renameAndReformat,
  reorderFunctions,
  all: (source) => renameAndReformat(reorderFunctions(source)),
}

/** These solutions add only a few lines to the stub and the hints, so a copy looks like honest work. */
const exemptTasks = ['0.1', '2.5', '4.5']

it.for(tasks.filter(({ number }) => !exemptTasks.includes(number)))(
  'flags copies of $number, but not its stub',
  async (task) => {
    for (const [name, disguise] of Object.entries(disguises)) {
      const match = await findMatch(disguise(readSolution(task)), task)
      expect(match && path.join(root, match.file), name).toBe(solutionFile(task))
    }
    expect(await findMatch(readStub(task), task)).toBeUndefined()
  },
)

it.for(exemptTasks)('exempts the solution to %s', async (number) => {
  expect(await findMatch(readSolution(getTask(number)), getTask(number))).toBeUndefined()
})

it.for([
  'independent/1.2-from-hints',
  'independent/1.4-from-hints',
  'independent/2.3-from-readme',
  'independent/2.4-from-hints',
  'independent/2.5-from-readme',
  '4.5-digest-ignores-values',
])("doesn't flag %s, which was written without our solution", async (name) => {
  expect(await findMatch(readProgram(name), getTask(path.basename(name).slice(0, 3)))).toBeUndefined()
})

it("flags another task's solution, even with padding", async () => {
  const padding = readStub(getTask('4.5')).replace('export default function', 'export function padding')
  const match = await findMatch(readSolution(getTask('2.4')) + padding, getTask('1.3'))
  expect(match?.file).toBe('solutions/2-gossip-protocol/4-anti-entropy/solution.ts')
})

it("flags variants, but doesn't take a different design for the solution", async () => {
  const task = getTask('1.5')
  const solutionsOnly = index.map((entry) => ({ ...entry, programs: entry.programs.slice(0, 1) }))
  for (const file of listPrograms(task, 'variants')) {
    const source = readFileSync(file, 'utf8')
    expect(path.join(root, (await findMatch(source, task))?.file ?? '')).toBe(file)
    expect(await findMatch(source, task, solutionsOnly), file).toBeUndefined()
  }
})

it("doesn't throw on code that's nested too deeply to parse", () => {
  const bundle = { kind: 'node-api', file: 'a.js', code: '['.repeat(1e5) + ']'.repeat(1e5) } as Bundle
  expect(findShippedMatch(bundle, getTask('1.1'), index)).toBeUndefined()
})

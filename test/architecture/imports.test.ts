import path from 'node:path'
import { expect, it } from 'vitest'
import { imports as entryPoints } from '../../package.json'
import { isCommandLayer, readSources, stripComments } from './sources.ts'

/** Each folder imports only from the folders after it. See docs/architecture.md. */
const layers = [
  'extras',
  'cli',
  'testing',
  'tui',
  'render',
  'demos',
  'authoring',
  'submission',
  'playground',
  'grading',
  'analysis',
  'report',
  'rules',
  'course',
  'theory',
  'runtime',
  'simulator',
  'common',
]

/** Further limits: these folders may import only from the listed ones, from `common`, and from themselves. */
const allowedImports: Record<string, string[]> = {
  'simulator/node': ['simulator/protocol', 'simulator/trace/event'],
  theory: ['simulator/random'],
  course: [],
  'rules/checks': ['theory', 'simulator/trace', 'simulator/protocol'],
  'rules/scenarios': [
    'rules/checks',
    'course/track/limits',
    'simulator/trace',
    'simulator/protocol',
    'simulator/random',
  ],
}

const importPattern =
  /\b(?:(?:import|export)(?<typeOnly>\s+type)?\s(?<names>[^'"`;]*?)from\s*|import\s*\(\s*|import\s+)['"](?<specifier>[^'"]+)['"]/g

const readImports = (...folders: string[]) =>
  readSources(...folders).flatMap(({ path: from, text }) =>
    [...stripComments(text).matchAll(importPattern)].map((match) => {
      const { typeOnly, names = '', specifier = '' } = match.groups ?? {}
      const to = specifier.startsWith('.') ? path.posix.join(from, '..', specifier) : specifier
      return {
        from,
        to,
        isTypeOnly: typeOnly !== undefined,
        names: names.match(/\b(?!type\b)\w+/g) ?? ([] as string[]),
      }
    }),
  )
const allImports = readImports('bin', 'lib', 'exercises', 'solutions')
const isExtra = (file: string) => /^(lib|test)\/extras\//.test(file)
const registrationFile = 'lib/cli/extras.ts'
/** Registering the extras is the one import that may point upward. */
const imports = allImports.filter(({ from, to }) => !(from === registrationFile && isExtra(to)))
const withinLib = imports.filter(({ from, to }) => from.startsWith('lib/') && to.startsWith('lib/'))
const entryFiles = Object.values(entryPoints).map((file) => path.posix.normalize(file))

const entryFileByName = new Map(Object.keys(entryPoints).map((name, index) => [name, entryFiles[index]]))

/** The files whose code `files` can run, including themselves. It follows `#` entry points too. */
function findReachable(files: string[]): Set<string> {
  const reached = new Set(files)
  for (const file of reached)
    for (const { from, to, isTypeOnly } of allImports)
      if (from === file && !isTypeOnly) reached.add(entryFileByName.get(to) ?? to)
  return reached
}

it('lib has exactly the documented folders', () => {
  expect(new Set(readSources('lib').map((source) => source.path.split('/')[1]))).toEqual(new Set(layers))
})

it('no folder imports from a higher layer', () => {
  const rank = (file: string) => layers.indexOf(file.split('/')[1] ?? '')
  expect(withinLib.filter(({ from, to }) => rank(to) < rank(from))).toEqual([])
})

it('only the registration file and one build script import an extra, in the core and in its tests', () => {
  const importers = [...allImports, ...readImports('test')]
    .filter(({ from, to }) => isExtra(to) && !isExtra(from))
    .map(({ from }) => from)
  expect(new Set(importers)).toEqual(new Set([registrationFile, 'bin/build/extras.mjs']))
})

it('only one build script names the extras', () => {
  const scripts = readSources('bin').filter(({ text }) => text.includes('lib/extras'))
  expect(scripts.map((script) => script.path)).toEqual(['bin/build/extras.mjs'])
})

it("only an extra's commands import the CLI or the terminal UI", () => {
  const inner = withinLib.filter(({ from }) => isExtra(from) && !isCommandLayer(from))
  expect(inner.filter(({ to }) => isCommandLayer(to) || to.startsWith('lib/tui/'))).toEqual([])
})

it.each([
  ['extras/classroom/commands/class', false],
  ['extras/classroom/commands/autograde', false],
  ['cli/commands/grade', true],
])('whether %s can reach the compiler, which has no isolation, is %s', (command, canReach) => {
  const reached = findReachable(
    withinLib.map(({ from }) => from).filter((file) => file.startsWith(`lib/${command}/`)),
  )
  expect(reached).toContain(`lib/${command}/run.ts`)
  expect(reached.has('lib/submission/compiler/run-compiler.ts')).toBe(canReach)
})

it('no check can reach lib/analysis, so it never affects a verdict', () => {
  const graderFiles = readSources('exercises', 'lib/rules').map((source) => source.path)
  const reached = findReachable([...graderFiles, ...entryFiles])
  const isAnalysis = (file: string) => file.startsWith('lib/analysis/')
  const waysIn = imports.filter(({ from, to }) => reached.has(from) && !isAnalysis(from) && isAnalysis(to))
  expect(waysIn.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
})

it.each(Object.entries(allowedImports))('%s imports only from %j', (folder, allowed) => {
  const folderImports = withinLib.filter(({ from }) => from.startsWith(`lib/${folder}/`))
  expect(
    folderImports.filter(
      ({ to }) => ![folder, 'common', ...allowed].some((name) => to.startsWith(`lib/${name}`)),
    ),
  ).toEqual([])
})

it('exercises import lib only through the entry points', () => {
  expect(imports.filter(({ from, to }) => from.startsWith('exercises/') && to.startsWith('lib/'))).toEqual([])
})

/** Repeatedly removing sources and sinks leaves only the cycles. */
function findCycles<Edge extends { from: string; to: string }>(edges: Edge[]): Edge[] {
  const importers = new Set(edges.map(({ from }) => from))
  const imported = new Set(edges.map(({ to }) => to))
  const inner = edges.filter(({ from, to }) => imported.has(from) && importers.has(to))
  return inner.length === edges.length ? edges : findCycles(inner)
}

/** The two siblings that an import connects. A folder includes its subfolders, and its own files count as one more, `*`. */
function toSiblings({ from, to }: { from: string; to: string }) {
  const split = (file: string) => file.split('/').toSpliced(-1, 0, '*')
  const [source, target] = [split(from), split(to)]
  const depth = source.findIndex((name, index) => name !== target[index]) + 1
  return {
    from: source.slice(0, depth).join('/'),
    to: target.slice(0, depth).join('/'),
    because: `${from} imports ${to}`,
  }
}

it('no sibling files or subtrees import each other, at any depth', () => {
  expect(findCycles(imports.map(toSiblings)).map(({ because }) => because)).toEqual([])
})

it("code that only one task uses is in that task's folder", () => {
  const reexports = imports.filter(({ from }) => entryFiles.includes(from))
  const singleUse = reexports.filter(({ to: file, names }) => {
    const users = imports
      .filter(({ from }) => !entryFiles.includes(from))
      .filter(
        (user) =>
          user.to === file || (user.to in entryPoints && user.names.some((name) => names.includes(name))),
      )
    const tasks = new Set(users.map(({ from }) => /^exercises\/\d[^/]*\/\d[^/]*/.exec(from)?.[0]))
    return tasks.size === 1 && !tasks.has(undefined)
  })
  expect(singleUse.map(({ to }) => to)).toEqual([])
})

it('stubs and solutions import only node:crypto, and types from gossip-workbench', () => {
  const inPrograms = imports
    .filter(({ from }) => from.startsWith('solutions/') || from.endsWith('/stub.ts'))
    .filter(({ to }) => to !== 'node:crypto')
    // A problem or reference program may re-export one of the task's other programs.
    .filter(({ from, to }) => !(/\/(problem\.ts|references\/)/.test(from) && to.startsWith('solutions/')))
  expect(inPrograms.filter(({ to, isTypeOnly }) => to !== 'gossip-workbench' || !isTypeOnly)).toEqual([])
})

import { truncateSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
import { expectUsageError, gradeAsJson, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, createTempDir, learnerProgramPath } from './workbench.ts'

const echo = "export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo }))\n"
const padTo = (bytes: number) => `${echo}//`.padEnd(bytes, 'x')

it.each(['big.js', 'imports-big.js'])('refuses %s, which needs a source file of over 4 MB', async (file) => {
  const cwd = createTempDir({
    'big.js': padTo(4_194_305),
    'imports-big.js': "export { default } from './big.js'",
  })
  await expectUsageError(['grade', '0.1', '--file', file], /big\.js is too large.*4 MB/, cwd)
})

it.each([
  ['package.json', 'node/echo.js'],
  ['go.mod', 'node/main.go'],
])('refuses a %s of over 4 MB above %s', async (manifest, file) => {
  const cwd = createTempDir({ [manifest]: '', [file]: echo })
  // A sparse file, which is too long to fit in a string.
  truncateSync(path.join(cwd, manifest), 2 ** 30)
  await expectUsageError(['grade', '0.1', '--file', file], new RegExp(`${manifest} is too large.*4 MB`), cwd)
})

it("names the limit if a workspace's package.json is over 4 MB", async () => {
  const cwd = await createDirWithWorkspace()
  writeFileSync(path.join(cwd, 'gossip-workspace', 'package.json'), '{}'.padEnd(4_194_305))
  expect((await runWorkbench('start', { cwd })).stderr).toMatch(/package\.json\s+is\s+too\s+large/)
})

it("doesn't build a source file of over 4 MB, whichever command asks", async () => {
  const file = path.join(createTempDir({ 'big.js': padTo(4_194_305) }), 'big.js')
  expect(await bundleProgram(file)).toMatchObject({ error: { message: expect.stringContaining('4 MB') } })
})

it("neither reads nor copies a task's file that is too large", async () => {
  const cwd = await createDirWithWorkspace()
  const file = path.join(cwd, learnerProgramPath)
  writeFileSync(file, echo)
  // A sparse file, which is too long to fit in a string.
  truncateSync(file, 2 ** 30)
  for (const command of ['show 1.1', 'hint 1.1', 'status', 'start'])
    expect((await runWorkbench(command, { cwd })).code, command).toBe(0)
  await expectUsageError('reset 1.2 --from 1.1', /too large.*4 MB/, cwd)
})

it.each(['grade 0.1 --bin ./big', 'test -w echo --bin ./big', 'grade 0.1 --bin node big'])(
  'refuses an executable of over 500 MB: %s',
  async (command) => {
    const cwd = createTempDir({ big: '' })
    truncateSync(path.join(cwd, 'big'), 524_288_001)
    await expectUsageError(command, /big is too large.*500 MB/, cwd)
  },
)

it.each([
  ['full.js', { 'full.js': padTo(4_194_304) }],
  ['echo.TS', { 'echo.TS': echo.replace('(node)', '(node: any)') }],
  ['main.Mjs', { 'main.Mjs': "export { default } from './echo.JS'", 'echo.JS': echo }],
])('grades %s', async (file, files) => {
  const { report } = await gradeAsJson(['0.1', '--file', file], { cwd: createTempDir(files) })
  expect(report.verdict).toBe('passed')
})

it('simulates a source file in `test`, whatever the case of its extension', async () => {
  const cwd = createTempDir({ 'echo.JS': echo })
  expect((await runWorkbench('test -w echo --bin echo.JS --time-limit 1', { cwd })).code).toBe(0)
})

it.each(['grade 0.1 --file main.GO', 'test -w echo --bin main.GO', 'table 4.1 --file main.GO'])(
  'says that Go needs a lowercase extension in `%s`',
  async (args) => {
    await expectUsageError(args, /lowercase \.go/, createTempDir({ 'main.GO': 'package main' }))
  },
)

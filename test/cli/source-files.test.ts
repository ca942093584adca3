import { expect, it } from 'vitest'
import { expectUsageError, gradeAsJson, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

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

it('says that Go needs a lowercase extension', async () => {
  const { report } = await gradeAsJson(['0.1', '--file', 'main.GO'], {
    cwd: createTempDir({ 'main.GO': 'package main' }),
  })
  expect(report.fatalError).toContain('lowercase .go')
})

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { expectSuccess, expectUsageError, runWorkbench } from './in-process.ts'
import { createTempDir, solutionPath } from './workbench.ts'

const logLine = /^ *(startup|0 ms) +n1 +a\.ts:1 +Set\(1\) \{ 7 \}$/m

function writeLoggingProgram(source: string): string {
  const cwd = createTempDir()
  writeFileSync(join(cwd, 'a.ts'), `console.log(new Set([7]))\n${source}`)
  return cwd
}

it('prints the logs of a passing run, on grade and on replay', async () => {
  const cwd = writeLoggingProgram(readFileSync(solutionPath('solution.ts'), 'utf8'))
  const { code, stdout: graded } = await runWorkbench('grade 1.1 --file a.ts --logs', { cwd })
  expect(code).toBe(0)
  expect(graded).toMatch(logLine)
  const id = /^Logs of the run (\S+)/.exec(graded)?.[1]
  expect(await expectSuccess(`replay ${id} --file a.ts --logs`, { cwd })).toMatch(logLine)
})

it('prints the logs of a program that throws, but only with --logs', async () => {
  const cwd = writeLoggingProgram("throw new Error('broken')")
  const grade = (flags: string) => runWorkbench(`grade 1.1 --file a.ts ${flags}`, { cwd })
  expect(await grade('--logs')).toMatchObject({ code: 1, stdout: expect.stringMatching(logLine) })
  expect((await grade('')).stdout).not.toMatch(logLine)
})

it('rejects --logs with a machine-readable format', async () => {
  await expectUsageError('grade 1.1 --logs --reporter junit', /--logs/)
})

import { expect, it } from 'vitest'
import { expectUsageError, gradeAsJson, runJson, runWorkbench } from './in-process.ts'
import { createTempDir, programPath } from './workbench.ts'

const fuzzArgs = (program: string, ...flags: string[]) => [
  'fuzz',
  '1.5',
  '--file',
  programPath('1.5', program),
  ...flags,
]

it('summarizes what the runs covered, across batches', async () => {
  const { coverage, report } = await runJson(fuzzArgs('solution.ts', '--runs', '70'))
  expect(report).toBeNull()
  expect(coverage.runs).toBe(70)
  expect(coverage.minNodes).toBeLessThan(coverage.maxNodes)
  expect(coverage.runsWithFault.partition).toBeGreaterThan(0)
  expect(coverage.runsWithFault.crash).toBeUndefined()
})

it('stops at the time limit', async () => {
  expect((await runJson(fuzzArgs('solution.ts', '--seconds', '1'))).report).toBeNull()
})

it('ends in a shrunk failure that replays', async () => {
  const program = 'mistakes/gives-up-retrying.ts'
  const { code, stdout } = await runWorkbench(fuzzArgs(program, '--runs', '200', '--json'))
  expect(code).toBe(1)
  const failure = JSON.parse(stdout).report.checks.find(
    ({ status }: { status: string }) => status === 'failed',
  )
  expect(failure).toMatchObject({ id: 'convergence', scenario: 'generated' })
  expect(failure.size.requests).toBeLessThan(failure.shrunkFrom.requests)
  expect((await runWorkbench(['replay', failure.replay, '--file', programPath('1.5', program)])).code).toBe(1)
})

it('reports a build error', async () => {
  const cwd = createTempDir({ 'a.ts': 'export default (' })
  const { code, stdout } = await runWorkbench('fuzz 1.5 --file a.ts --json', { cwd })
  expect([code, JSON.parse(stdout).report.verdict]).toEqual([1, 'build-error'])
})

it.each([
  ['fuzz 2.2', 'no-fault-model'],
  ['fuzz 1.5 --runs 5 --seconds 5', /--runs.*--seconds|--seconds.*--runs/],
  ['fuzz 1.5 --runs 0', /--runs/],
])('rejects %s', async (args, expected) => {
  await expectUsageError(args, expected)
})

it('grade prefers a hand-written counterexample to a smaller generated one', async () => {
  // It also fails a generated run of two nodes.
  const { runId } = await gradeAsJson(['1.1', '--file', programPath('1.1', 'mistakes/never-forwards.ts')])
  expect(runId).toMatch(/^1\.1-line-of-5-/)
})

import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { findPackageRoot, readExerciseFile } from '../../lib/course/track/root.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import type { Report } from '../../lib/report/report.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { spawnWorkbench, track } from '../cli/workbench.ts'

const cwd = join(findPackageRoot(), 'solutions')

/** The stars that the lesson's design earns in TypeScript, apart from 2.4's and 3.3's, which need long strings. */
const earnedStars: Record<string, string[]> = {
  '1.1': ['no-echo'],
  '1.5': ['partition-traffic'],
  '3.2': ['no-resends'],
  '5.1': ['message-size'],
  '5.2': ['normal-model'],
  '5.4': ['pooled-sales'],
  '5.6': ['fairness'],
}

it("builds the solutions with the Go version and the library of a learner's module", () => {
  const read = (name: string) => readFileSync(join(cwd, name), 'utf8')
  expect(read('go.mod').replace('module solutions', 'module gossip')).toBe(readExerciseFile('go/go.mod'))
  expect(read('go.sum')).toBe(readExerciseFile('go/go.sum'))
})

describe.skipIf(!(await hasGoToolchain()))('the Go solutions', () => {
  it('need no changes from gofmt or go vet', () => {
    const clean = { status: 0, stdout: '', stderr: '' }
    expect(spawnSync('gofmt', ['-d', '.'], { cwd, encoding: 'utf8' })).toMatchObject(clean)
    expect(spawnSync('go', ['vet', './...'], { cwd, encoding: 'utf8' })).toMatchObject(clean)
  })

  it.each(allTasks(track))("pass $number, with the TypeScript solution's stars", async (task) => {
    const args = ['grade', task.number, '--file', solutionFile(task, 'go'), '--json']
    const { code, stdout, stderr } = await spawnWorkbench(args)
    expect(code, stderr + stdout).toBe(0)
    const { verdict, checks }: Report = JSON.parse(stdout).reports[0]
    const stars = checks.filter(({ required, status }) => !required && status === 'passed')
    expect(verdict).toBe('passed')
    expect(stars.map(({ id }) => id)).toEqual(earnedStars[task.number] ?? [])
  })
})

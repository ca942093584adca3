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

/** The stars that need long strings, by task. A Go node gets only integers. */
const unavailableStars: Record<string, string> = {
  '2.4': 'Repairing 3 values out of 2,000 costs at most 20% as much as sending them all',
  '3.3': 'Long values take at most 1.5 times the bytes that the tree alone needs',
}

async function gradeFile(number: string, file: string) {
  const { code, stdout, stderr } = await spawnWorkbench(['grade', number, '--file', file, '--json'])
  expect(code, stderr + stdout).toBe(0)
  const { verdict, checks }: Report = JSON.parse(stdout).reports[0]
  const stars = checks.filter(({ required, status }) => !required && status === 'passed')
  return { verdict, stars: stars.map(({ name }) => name) }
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
    const { stars } = await gradeFile(task.number, solutionFile(task))
    expect(await gradeFile(task.number, solutionFile(task, 'go'))).toEqual({
      verdict: 'passed',
      stars: stars.filter((name) => name !== unavailableStars[task.number]),
    })
  })
})

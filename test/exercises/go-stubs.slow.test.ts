import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { readStub } from '../../lib/course/track/stubs.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { findLeadingCheck } from '../../lib/report/report.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import { toIntegerGrader } from '../../lib/rules/grader/integer-grader.ts'
import { buildSeededPlan, planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { listDocumentedPolls } from '../../lib/simulator/trace/plan.ts'
import { createTempDir, track } from '../cli/workbench.ts'
import { setUpHarness } from '../runtime/sandbox/harness.ts'
import { readGoModule } from '../support/go-module.ts'
import { gradeUntilFailure } from '../support/grade-until-failure.ts'

const tasks = allTasks(track)
const harness = await setUpHarness()

describe.skipIf(!(await hasGoToolchain()))('the Go stubs', () => {
  const folder = createTempDir({
    ...readGoModule(),
    ...Object.fromEntries(
      tasks.map((task) => [taskFilePath({ folder: '' }, task, 'go'), readStub(task, 'go')]),
    ),
  })

  it('need no changes from gofmt or go vet', () => {
    const cwd = join(folder, 'go-tasks')
    expect(execFileSync('gofmt', ['-d', '.'], { cwd, encoding: 'utf8' })).toBe('')
    execFileSync('go', ['vet', './...'], { cwd })
  })

  it.each(track.tasks)('fail $number for the reason that its TypeScript stub does', async (task) => {
    const options = await harness.createGradeOptions(task.number)
    const findReason = async (file: string, grader: Grader) => {
      const failure = await gradeUntilFailure({ ...options, file, grader, isStub: true }, planRuns(grader, 1))
      const { id, message } = (failure && findLeadingCheck(failure.report)) ?? {}
      // The rest of a TypeScript stub's error may quote its variables.
      return { verdict: failure?.report.verdict, id, message: message?.split('Not written yet')[0] }
    }
    // A Go node gets integers in place of other values, and the messages may quote them.
    const grader = toIntegerGrader(options.grader)
    const expected = await findReason(join(task.folder, 'stub.ts'), grader)
    expect(expected).toMatchObject({ verdict: 'violated', message: expect.any(String) })
    expect(await findReason(taskFilePath({ folder }, task, 'go'), grader)).toEqual(expected)
  })

  // A grading stops at the first failure, so it sends few of a task's requests.
  it("decode every request of their tasks' scenarios", async () => {
    // One executable holds every stub, because linking is the slow part.
    const packages = tasks.map((task, index) => [
      `go-tasks/s${index}/stub.go`,
      readStub(task, 'go').replace('package main', `package s${index}`).replace('func main', 'func Main'),
    ])
    const main = `package main
      import ("os"; ${tasks.map((_, index) => `"gossip/s${index}"`).join('; ')})
      func main() { map[string]func(){${tasks.map(({ number }, index) => `"${number}": s${index}.Main`)}}[os.Args[1]]() }`
    const files = { ...readGoModule(), ...Object.fromEntries(packages), 'go-tasks/main.go': main }
    const cwd = join(createTempDir(files), 'go-tasks')
    execFileSync('go', ['build', '-o', 'stubs.exe'], { cwd })

    for (const { number, folder } of tasks) {
      const { scenarios } = toIntegerGrader((await import(join(folder, 'grader', 'grader.ts'))).default)
      const bodies = scenarios.flatMap((scenario) => {
        const plan = buildSeededPlan(scenario, 1001)
        const { operations, topology } = plan
        return [
          ...(topology ? [{ type: 'topology', topology }] : []),
          ...operations.map(({ body }) => body),
          ...listDocumentedPolls(plan).flatMap(({ rounds }) => rounds.flat()),
        ]
      })
      const lines = new Set(bodies.map((body) => JSON.stringify({ src: 'c1', body: { ...body, msg_id: 1 } })))
      const output = execFileSync(join(cwd, 'stubs.exe'), [number], {
        input: [...lines].join('\n'),
        stdio: ['pipe', 'pipe', 'ignore'],
        encoding: 'utf8',
        maxBuffer: Number.POSITIVE_INFINITY,
      })
      const replies = output.split('\n').filter(Boolean)
      expect(replies, number).toHaveLength(lines.size)
      // The library reports a handler's own error as a crash, which is code 13.
      expect(
        replies.filter((line) => JSON.parse(line).body.code === 13),
        number,
      ).toEqual([])
    }
  })
})

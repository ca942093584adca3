import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadEnding } from '../../lib/cli/programs/load-ending.ts'
import { createServices } from '../../lib/cli/tui-services/services.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { addStubs } from '../../lib/course/workspace/create.ts'
import { chooseProgram } from '../../lib/course/workspace/current-program.ts'
import { appendEntry } from '../../lib/course/workspace/journal.ts'
import { resolveSubmission } from '../../lib/course/workspace/submission.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { renderTrackProgress } from '../../lib/render/print/ending-text.ts'
import { findCredit } from '../../lib/submission/credit.ts'
import { plainStyle } from '../render/style.ts'
import { createCapturingContext } from './harness/context.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { createDirWithWorkspace, programPath, track } from './workbench.ts'

const task = requireTask(track, '1.1', '.')
const solution = programPath('1.1', 'solution.go')
const source = readFileSync(solution, 'utf8')

/** A workspace as `start 1.1 --lang go` leaves it. That command needs Go, and these tests don't. */
async function createGoWorkspace() {
  const workspace = { folder: join(await createDirWithWorkspace(), 'gossip-workspace') }
  addStubs(workspace, track, 'go')
  chooseProgram(workspace, task, taskFilePath(workspace, task, 'go'), '2027-01-01T00:00:00.000Z', 'go')
  return workspace
}

const cwd = (await createGoWorkspace()).folder
const print = async (args: string) => (await runWorkbench(args, { cwd })).stdout

describe('solution', () => {
  it('prints the Go program below a comment, and says that the other designs are not in Go', async () => {
    const { stdout, stderr } = await runWorkbench('solution 1.1 --spoil', { cwd })
    expect(stdout.replace(/^(\/\/ .*\n){2}\n/, '')).toBe(source)
    expect(stderr).toContain('Other designs, in TypeScript or JavaScript:')
  })

  it('labels a variant with its language', async () => {
    expect(await print('solution 1.1 acked-flood --spoil')).toContain('/acked-flood.ts (in TypeScript)\n')
    expect(await print('solution 1.1 reply-then-flood --spoil')).toContain('.js (in JavaScript)\n')
  })

  it('follows --lang, in a workspace or without one', async () => {
    expect(await print('solution 1.1 --spoil --lang ts')).toContain('/solution.ts\n')
    expect((await runWorkbench('solution 1.1 --spoil --lang go')).stdout).toContain(source)
    await expectUsageError('solution 1.1 --spoil --lang rust', /rust/)
  })
})

describe('mistakes', () => {
  it('shows the wrong and right lines of a top mistake in Go', async () => {
    const text = await print('mistakes no-tie-breaker')
    expect(text).toMatch(/^ - +if !ok \|\| e\.TS > old\.TS \{\n \+ +if !ok .*e\.Node > old\.Node\) \{$/m)
    expect(text).not.toMatch(/\t|Bug:|Repair:/)
    expect(await print('mistakes no-tie-breaker --lang ts')).toContain('entry.node > current.node')
  })

  it('labels the other examples, but only for a Go learner', async () => {
    expect(await print('mistakes never-forwards')).toContain('is in TypeScript.')
    expect(await print('mistakes never-forwards --lang ts')).not.toContain('TypeScript')
  })
})

it('lists Go as a prerequisite in place of TypeScript', async () => {
  expect((await print('prerequisites')).match(/^Reading \w+/gm)).toEqual(['Reading Go'])
  expect((await runWorkbench('prerequisites')).stdout.match(/^Reading \w+/gm)).toEqual(['Reading TypeScript'])
})

it('gives the terminal UI the solution and the top mistakes in Go', async () => {
  const services = createServices(createCapturingContext(cwd, {}, () => {}).context, track, { folder: cwd })
  expect(services.revealSolution(task).designs[0].file).toBe(solution)
  const top = (await services.studyTexts()).mistakes.filter(({ diff }) => diff)
  expect(top).toHaveLength(5)
  for (const { slug, diff } of top) expect(JSON.stringify(diff), slug).toMatch(/\bs\.(seen|store|mu|send)\b/)
})

it("doesn't suggest a star that Go can't earn", async () => {
  const workspace = await createGoWorkspace()
  for (const task of ['2.3', '2.4', '3.3'])
    appendEntry(workspace, {
      kind: 'attempt',
      task,
      at: '2027-01-02T00:00:00.000Z',
      verdict: 'passed',
      stars: 0,
      seed: 1,
      program: 'deleted.go',
    })
  const unused = { run: async () => {} }
  const { entries } = await loadEnding(workspace, unused, {})
  expect(renderTrackProgress(entries, plainStyle(200)).join(' ')).toContain('remaining stars, in 2.3:')
})

it("doesn't count our Go solution as the learner's", () => {
  expect(findCredit(resolveSubmission(task, solution, { cwd }), cwd)).toEqual({ kind: 'shipped' })
})

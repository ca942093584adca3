// Git and the files are real. The reports are canned, and `changed-files.slow.test.ts` adds the watcher and the grader.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { checkWorkspace } from '../../lib/cli/commands/doctor/health-checks.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import {
  appendEntry,
  journalPath,
  localPassesPath,
  readAttempts,
} from '../../lib/course/workspace/journal.ts'
import { loadLearner, summarizeProgress } from '../../lib/course/workspace/learner.ts'
import { resetTask } from '../../lib/course/workspace/reset.ts'
import { getWorkspaceSubmission } from '../../lib/course/workspace/submission.ts'
import { cachePath, taskFilePath } from '../../lib/course/workspace/workspace.ts'
import type { Report } from '../../lib/report/report.ts'
import { loadLastResult } from '../../lib/submission/load-runs.ts'
import { type GradingTrigger, recordGrading } from '../../lib/submission/record-grading.ts'
import { createDirWithWorkspace, track } from '../cli/workbench.ts'
import { passedReport, violatedReport } from '../render/reports.ts'

const task = requireTask(track, '1.1', '.')
const pass = { ...passedReport, stars: 1 }
const passed = { status: 'passed', setback: undefined, stars: 1 }
const gitConfig = ['-c', 'user.name=x', '-c', 'user.email=x@example.com', '-c', 'commit.gpgsign=false']
let seconds = 0
const date = () => new Date(1000 * seconds++).toISOString()

function openMachine(folder: string) {
  const workspace = { folder }
  const session = { cwd: folder, notify: vi.fn(), signal: new AbortController().signal, now: () => 0, date }
  /** Throws if Git refuses. */
  const git = (...commands: string[]) =>
    commands
      .map((command) =>
        execFileSync('git', [...gitConfig, ...command.split(' ')], { cwd: folder, stdio: 'pipe' }),
      )
      .join('')
  const grade = (report: Report, trigger: GradingTrigger = 'save') =>
    recordGrading(getWorkspaceSubmission(task, workspace), { report, failures: [] }, 1, session, trigger)
  const list = () => summarizeProgress(loadLearner(workspace), task)
  return {
    workspace,
    notify: session.notify,
    git,
    grade,
    list,
    edit: () => appendFileSync(taskFilePath(workspace, task), 'console.log(1)\n'),
    takeHint: () =>
      appendEntry(workspace, { kind: 'hint', task: task.number, at: date(), level: 1, id: 'a' }),
    clone(name: string) {
      git(`clone . ../${name}`)
      return openMachine(join(folder, '..', name))
    },
    expectPassThrough(...commands: string[]) {
      for (const command of commands) {
        git(command)
        expect(list().status, command).toBe('passed')
        const status = git('status --porcelain')
        grade(pass)
        expect(git('status --porcelain'), command).toBe(status)
        expect(list(), command).toMatchObject(passed)
      }
    },
  }
}

const createMachine = async () => openMachine(join(await createDirWithWorkspace(), 'gossip-workspace'))

it.each(['committed', 'untracked'])(
  'keeps a pass and never blocks Git, with the journal %s',
  async (journal) => {
    const home = await createMachine()
    if (journal === 'committed') home.takeHint()
    home.git('init -b main', 'add -A', 'commit -m start')
    const laptop = home.clone('laptop')

    // A leftover stash has journal lines, and the solution is committed before it's graded.
    home.takeHint()
    home.git('stash -u')
    home.edit()
    home.git('commit -am solved', 'tag solved')
    home.grade(pass, 'opening')
    expect(home.git('status --porcelain')).toContain('attempts.jsonl')
    home.expectPassThrough('stash -u', 'stash pop', 'stash -u', 'stash apply', 'stash -u', 'stash clear')

    // Git has discarded the pass, so the next entry restores it.
    home.takeHint()
    home.git('add -A', 'commit -m progress')
    home.expectPassThrough('checkout solved', 'checkout main')
    laptop.expectPassThrough('pull --ff-only', 'checkout solved', 'checkout main')
    const fresh = home.clone('fresh')
    expect(fresh.list()).toMatchObject(passed)
    fresh.expectPassThrough('checkout solved', 'checkout main')
    expect(readAttempts(fresh.workspace, task.number)).toHaveLength(1)

    // An old pass isn't new after a failed attempt either.
    home.grade(violatedReport, 'request')
    home.git('commit -am failed')
    laptop.expectPassThrough('pull --ff-only')
    home.takeHint()
    home.expectPassThrough('stash', 'stash pop', 'commit -am hint')
    laptop.expectPassThrough('pull --ff-only')
  },
)

it('counts a pass once after Git changes the line endings', async () => {
  const { workspace, grade } = await createMachine()
  grade(pass)
  writeFileSync(journalPath(workspace), readFileSync(journalPath(workspace), 'utf8').replace('\n', '\r\n'))
  expect(readAttempts(workspace, task.number)).toHaveLength(1)
})

it.each([journalPath, localPassesPath])('keeps a pass and names the damaged file: %o', async (getPath) => {
  const { workspace, grade, list } = await createMachine()
  grade(pass)
  writeFileSync(getPath(workspace), '{"kind":"att')
  expect(list()).toMatchObject(passed)
  expect(checkWorkspace(workspace.folder).text).toContain(`${getPath(workspace)} is damaged at line 1`)
})

it("keeps a pass and says so if the local passes can't be written", async () => {
  const { workspace, grade, list, notify } = await createMachine()
  mkdirSync(localPassesPath(workspace), { recursive: true })
  grade(pass)
  expect(list()).toMatchObject(passed)
  expect(notify).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(localPassesPath(workspace)))
  expect(checkWorkspace(workspace.folder).text).toContain(localPassesPath(workspace))
})

it("keeps a pass and says so if the journal can't be written", async () => {
  const { workspace, grade, list } = await createMachine()
  mkdirSync(journalPath(workspace))
  expect(() => grade(pass, 'request')).toThrow(journalPath(workspace))
  rmSync(journalPath(workspace), { recursive: true })
  expect(list()).toMatchObject(passed)
})

it('lists a failed save until a reset, which keeps a pass', async () => {
  const { workspace, edit, grade, list } = await createMachine()
  edit()
  grade(violatedReport)
  expect(list()).toMatchObject({ status: 'started', setback: 'failed' })
  resetTask(workspace, task, 'ts', '')
  expect(list()).toMatchObject({ status: 'new', setback: undefined })
  edit()
  grade(pass)
  resetTask(workspace, task, 'ts', '')
  expect(list()).toMatchObject(passed)
})

it('ignores a result that 2.2.0 saved', async () => {
  const { workspace, grade } = await createMachine()
  grade(pass)
  const result = loadLastResult(task, workspace)
  expect(result?.report.verdict).toBe('passed')
  const fields = JSON.stringify({ report: result?.report }).slice(1)
  const checksum = createHash('sha256').update(fields).digest('hex')
  writeFileSync(
    cachePath(workspace, 'runs', `${task.number}-last.json`),
    `{"checksum":"${checksum}",${fields}`,
  )
  expect(loadLastResult(task, workspace)).toBeUndefined()
})

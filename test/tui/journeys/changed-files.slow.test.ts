// Git and a formatter change files under an open session, with the real watcher and the real grader.
import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createServices } from '../../../lib/cli/tui-services/services.ts'
import { requireTask } from '../../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { journalPath } from '../../../lib/course/workspace/journal.ts'
import type { Report } from '../../../lib/report/report.ts'
import { createCapturingContext } from '../../cli/harness/context.ts'
import { createDirWithWorkspace, track } from '../../cli/workbench.ts'
import { formatWithBiome } from '../../support/biome.ts'
import { startSession } from '../start-session.ts'

const task = requireTask(track, '0.1', '.')
const gitConfig = ['-c', 'user.name=x', '-c', 'user.email=x@example.com', '-c', 'commit.gpgsign=false']

async function openUi() {
  const workspace = { folder: path.join(await createDirWithWorkspace(), 'gossip-workspace') }
  const { context } = createCapturingContext(workspace.folder, {}, onTestFinished)
  // Each grading happens an hour after the last one, so no rule about recent attempts can hide a write.
  let hours = 0
  const date = () => new Date(2020, 0, 1, hours++).toISOString()
  const services = createServices({ ...context, date }, track, workspace)
  let onGraded = (_: Report) => {}
  const { session } = startSession({
    ...services,
    async grade(...args) {
      const report = await services.grade(...args)
      onGraded(report)
      return report
    },
  })
  onTestFinished(() => session.close())
  const file = services.getFile(task)
  const git = (command: string) =>
    execFileSync('git', [...gitConfig, ...command.split(' ')], {
      cwd: workspace.folder,
      stdio: 'pipe',
    }).toString()
  const gradeAfter = (change: () => void) =>
    new Promise<Report>((resolve) => {
      onGraded = resolve
      change()
    })
  git('init -b main')
  return {
    workspace,
    file,
    git,
    gradeAfter,
    getProgress: () => services.getProgress(task),
    saveBuggy: () => gradeAfter(() => writeFileSync(file, 'export default function () {}\n')),
    saveCorrect: () => gradeAfter(() => copyFileSync(solutionFile(task), file)),
    commit() {
      git('add -A')
      git('commit -m work')
    },
  }
}

it('records nothing when a formatter changes a stub', async () => {
  const { workspace, file, gradeAfter, getProgress } = await openUi()
  expect(await gradeAfter(() => formatWithBiome(path.dirname(file)))).toMatchObject({ isStub: true })
  expect(getProgress()).toMatchObject({ status: 'new', setback: undefined })
  expect(existsSync(journalPath(workspace))).toBe(false)
})

it('keeps a pass through a stash and a pop', async () => {
  const { git, commit, gradeAfter, saveBuggy, saveCorrect, getProgress } = await openUi()
  await saveBuggy()
  commit()
  await saveCorrect()
  await gradeAfter(() => git('stash --include-untracked'))
  expect(git('status --porcelain')).toBe('')
  expect(getProgress().status).toBe('passed')
  await gradeAfter(() => git('stash pop'))
  expect(getProgress()).toMatchObject({ status: 'passed', setback: undefined, attempts: 1 })
})

it('leaves the working tree clean after a checkout and a merge', async () => {
  const { git, commit, gradeAfter, saveBuggy, saveCorrect, getProgress } = await openUi()
  await saveBuggy()
  commit()
  git('checkout -b fix')
  await saveCorrect()
  commit()
  for (const command of ['checkout main', 'merge --no-ff --no-edit fix']) {
    await gradeAfter(() => git(command))
    expect(git('status --porcelain'), command).toBe('')
  }
  expect(getProgress()).toMatchObject({ status: 'passed', setback: undefined, attempts: 1 })
})

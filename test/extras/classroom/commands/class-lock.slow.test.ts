// class.test.ts resumes a killed run, and waits for its lock to expire. These tests set the lock's time instead.
import { existsSync, readdirSync, readFileSync, symlinkSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { lockReport } from '../../../../lib/extras/classroom/report-lock.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, startWorkbench, waitForExit, waitForOutput } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { passing, readGrades } from './class-fixtures.ts'

const gradeArgs = (folder: string) => `class ${folder} --task 0.1 --report out`.split(' ')
const getLock = (cwd: string) => join(cwd, 'out/.workbench-lock')
const expireLock = (cwd: string) => utimesSync(getLock(cwd), 0, 0)
const waitUntil = <Value>(read: () => Value) => vi.waitUntil(read, { timeout: 100_000, interval: 5 })

/** A short-lived child can exit between being listed and being read. */
function readProcess(pid: unknown, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

function start(args: string[], cwd: string) {
  const child = startWorkbench(args, { cwd })
  onTestFinished(() => void child.kill('SIGKILL'))
  return { child, exited: waitForExit(child) }
}

/** Suspends a run while it grades Ada, and lets its worker finish. */
async function suspendRun() {
  const cwd = createTempDir({ 'a/ada.ts': passing, 'b/bob.ts': '' })
  const run = start(gradeArgs('a'), cwd)
  await waitUntil(() => existsSync(join(cwd, 'out/class.json')))
  const worker = await waitUntil(() =>
    readProcess(run.child.pid, 'children')
      .split(' ')
      .find((pid) => pid && readProcess(pid, 'cmdline').includes('class-worker')),
  )
  run.child.kill('SIGSTOP')
  await waitUntil(() => readProcess(worker, 'status').includes('zombie'))
  return { cwd, ...run }
}

describe.runIf(process.platform === 'linux')('a run that is suspended while its worker finishes', () => {
  it('continues if no other run has started', async () => {
    const { cwd, child, exited } = await suspendRun()
    expireLock(cwd)
    child.kill('SIGCONT')
    expect((await exited).code).toBe(0)
    expect(readGrades(cwd).verdicts).toEqual({ ada: 'passed' })
  })

  it('writes nothing after it has lost its lock, and can be resumed', async () => {
    const { cwd, child, exited } = await suspendRun()
    expireLock(cwd)
    await runWorkbench(gradeArgs('b'), { cwd })
    const before = readTree(cwd)
    child.kill('SIGCONT')
    expect(await exited).toMatchObject({ code: 3, stderr: expect.stringContaining('lost its lock') })
    expect(readTree(cwd)).toEqual(before)
    await runWorkbench(gradeArgs('a'), { cwd })
    expect(readGrades(cwd).verdicts).toEqual({ ada: 'passed', bob: 'refused' })
  })
})

async function holdLock(cwd: string) {
  let release = () => {}
  const report = await lockReport(join(cwd, 'out'), {
    signal: new AbortController().signal,
    onWait: () => {},
    onExit: (cleanUp) => {
      release = cleanUp
    },
  })
  onTestFinished(release)
  return { report, release }
}

it('makes a run and a merge wait for the lock, and keeps the learners of both', async () => {
  const cwd = createTempDir({ 'a/ada.ts': '', 'b/bob.ts': '' })
  await runWorkbench('class a --task 0.1 --seed 7 --shard 1/1 --report shard'.split(' '), { cwd })
  const { release } = await holdLock(cwd)
  const runs = [gradeArgs('b'), 'class merge shard --report out'.split(' ')].map((args) => start(args, cwd))
  await Promise.all(runs.map(({ child }) => waitForOutput(child.stderr, /Waiting/)))
  expect(readTree(join(cwd, 'out'))).toEqual([])
  release()
  for (const { exited } of runs) expect((await exited).code).toBe(0)
  expect(Object.keys(readGrades(cwd).verdicts)).toEqual(['ada', 'bob'])
  expect(readdirSync(join(cwd, 'out')).filter((name) => name.startsWith('.'))).toEqual([])
})

it("doesn't let an earlier holder commit a file, or release the next holder's lock", async () => {
  const cwd = createTempDir()
  const first = await holdLock(cwd)
  const file = first.report.startFile('grades.csv', 'stale')
  expireLock(cwd)
  // The library tracks one lock for each path in a process.
  const alias = join(createTempDir(), 'alias')
  symlinkSync(cwd, alias, 'junction')
  await holdLock(alias)
  expect(file.commit).toThrow(expect.objectContaining({ code: 'lock-lost' }))
  first.release()
  expect(existsSync(getLock(cwd))).toBe(true)
})

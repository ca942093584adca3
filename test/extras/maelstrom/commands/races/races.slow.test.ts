import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { readAttempts } from '../../../../../lib/course/workspace/journal.ts'
import { go } from '../../../../../lib/runtime/build/go-command.ts'
import { listProcessTree } from '../../../../../lib/runtime/process/process-tree.ts'
import { expectUsageError, gradeAsJson, runWorkbench } from '../../../../cli/in-process.ts'
import {
  collapseWhitespace,
  createDirWithWorkspace,
  createTempDir,
  programPath,
  spawnWorkbench,
  startWorkbench,
  waitForExit,
} from '../../../../cli/workbench.ts'
import { correct, exitsAsRealProcess, hasDetector, listNodes, racy, readCommandLine } from './counter.ts'

const racingLines = [
  { kind: 'write', line: 23, code: 'handled++' },
  { kind: 'read', line: 35, code: 'reported = handled' },
].map((access) => expect.objectContaining(access))
const echoTest = 'test -w echo --node-count 1 --time-limit 2'

it('rejects --race for anything but Go source', async () => {
  const file = programPath('0.1', 'solution.ts')
  await expectUsageError(['grade', '0.1', '--race', '--file', file], 'race-needs-go')
  await expectUsageError(['grade', '0.1', '--race', '--bin', process.execPath], 'race-needs-go')
  await expectUsageError([...echoTest.split(' '), '--race', '--bin', file], 'race-needs-go')
})

// The first build compiles the standard library.
describe.skipIf(!hasDetector)('a Go node', { timeout: 400_000 }, () => {
  it('fails grading on a race with a timer, which the simulator misses', async () => {
    const cwd = await createDirWithWorkspace({ 'main.go': racy })
    const raced = await gradeAsJson('0.1 --file main.go --race', { cwd })
    expect(raced).toMatchObject({ code: 1, report: { verdict: 'threw', stars: 0 } })
    expect(raced.report.dataRace?.accesses).toEqual(expect.arrayContaining(racingLines))
    expect(readAttempts({ folder: join(cwd, 'gossip-workspace') }, '0.1')).toMatchObject([
      { verdict: 'threw' },
    ])
    const simulated = await gradeAsJson('0.1 --file main.go', { cwd })
    expect(simulated.code).toBe(0)
    expect(simulated.report.notes).toContainEqual(expect.objectContaining({ id: 'races-unchecked' }))
  })

  it('fails a test on a race, even if GORACE would hide it', async () => {
    const cwd = createTempDir({ 'main.go': racy })
    const args = `${echoTest} --bin main.go --race`.split(' ')
    const { code, stdout } = await spawnWorkbench(args, { cwd, env: { GORACE: 'log_path=races' } })
    expect(code).toBe(1)
    expect(stdout).toMatch(/write +main\.go:23 \| handled\+\+/)
    expect(stdout).toMatch(/read +main\.go:35 \| reported = handled/)
    const simulated = await runWorkbench(`${echoTest} --bin main.go`, { cwd })
    expect(simulated).toMatchObject({ code: 0, stdout: expect.stringContaining('add --race') })
  })

  it('passes once both accesses hold the lock', async () => {
    const cwd = createTempDir({ 'main.go': correct })
    const { code, stdout } = await runWorkbench(`${echoTest} --bin main.go --race --json`, { cwd })
    expect(JSON.parse(stdout)).toMatchObject({ valid: true, raceCheck: { kind: 'no-race', nodes: 1 } })
    expect(code).toBe(0)
  })

  it('gets no verdict if it exits only as a real process', async () => {
    const cwd = createTempDir({ 'main.go': exitsAsRealProcess })
    const tested = await runWorkbench(`${echoTest} --bin main.go --race --json`, { cwd })
    expect(JSON.parse(tested.stdout)).toMatchObject({ valid: 'unknown', raceCheck: { kind: 'unfinished' } })
    expect(tested.code).toBe(3)
    const graded = await runWorkbench('grade 0.1 --file main.go --race', { cwd })
    expect(graded).toMatchObject({ code: 3, errorCode: 'races-unchecked' })
  })

  it("has its own build's race shown, and isn't sent to the simulator", async () => {
    const cwd = createTempDir({ 'main.go': racy })
    await go(['build', '-race', '-o', 'racy', 'main.go'], cwd, {})
    const { code, stdout, stderr } = await runWorkbench(`${echoTest} --rate 50 --bin ./racy --json`, { cwd })
    expect(JSON.parse(stdout).raceCheck.race.accesses).toEqual(expect.arrayContaining(racingLines))
    expect({ code, stderr }).toEqual({ code: 1, stderr: 'racy runs in real time, without the sandbox.\n' })
  })

  it.skipIf(process.platform !== 'linux')('gets no verdict without a C compiler', async () => {
    const cwd = createTempDir({ 'main.go': correct })
    const args = 'grade 0.1 --file main.go --race'.split(' ')
    const { code, stdout, stderr } = await spawnWorkbench(args, { cwd, env: { CC: 'no-such-compiler' } })
    expect({ code, stdout }).toEqual({ code: 3, stdout: '' })
    expect(collapseWhitespace(stderr)).toContain('Install a C compiler')
  })

  it.skipIf(process.platform !== 'linux')('leaves no process behind after Ctrl-C', async () => {
    const cwd = createTempDir({ 'main.go': correct })
    const child = startWorkbench('test -w echo --bin main.go --race'.split(' '), { cwd })
    const exited = waitForExit(child)
    const tree = await vi.waitFor(
      () => {
        const pids = listProcessTree(child.pid as number)
        expect(listNodes(pids)).toHaveLength(3)
        return pids
      },
      { timeout: 300_000 },
    )
    child.kill('SIGINT')
    await exited
    // A zombie has no command line.
    await vi.waitFor(() => expect(tree.filter(readCommandLine)).toEqual([]), 20_000)
  })
})

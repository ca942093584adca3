import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { readAttempts } from '../../../../../lib/course/workspace/journal.ts'
import { listProcessTree } from '../../../../../lib/runtime/process/process-tree.ts'
import { runWorkbench } from '../../../../cli/in-process.ts'
import {
  createCleanEnv,
  createDirWithWorkspace,
  createTempDir,
  executable,
} from '../../../../cli/workbench.ts'
import { killAllTerminals, startInTerminal } from '../../../../tui/harness/terminal.ts'
import { correct, exitsAsRealProcess, hasDetector, listNodes, racy, readCommandLine } from './counter.ts'

afterAll(killAllTerminals)

/** Passes 0.1 with this source, and opens the result. */
async function openPass(source: string, env = {}) {
  const cwd = await createDirWithWorkspace({ 'main.go': source })
  expect(await runWorkbench('grade 0.1 --file main.go', { cwd })).toMatchObject({ code: 0 })
  const size = { columns: 100, rows: 30 }
  const args = [executable, 'start', '0.1']
  const terminal = startInTerminal(process.execPath, args, size, { ...createCleanEnv(), ...env }, cwd)
  await terminal.waitForText('enter result')
  await terminal.pressAndWait('\r', "Data races weren't checked")
  /** The first build compiles the standard library, which outlasts the terminal's own timeout. */
  async function check() {
    await terminal.pressAndWait('R', 'esc cancel')
    await expect.poll(() => terminal.screen().join('\n'), { timeout: 300_000 }).toContain('check again')
    return terminal.screen().join('\n')
  }
  return { cwd, terminal, check }
}

describe.skipIf(!hasDetector)('the race check in the terminal UI', { timeout: 400_000 }, () => {
  it('shows a race without recording it, and no race after the fix', async () => {
    const { cwd, terminal, check } = await openPass(racy)
    const screen = await check()
    expect(screen).toMatch(/write +main\.go:23 \| handled\+\+/)
    expect(screen).toMatch(/read +main\.go:35 \| reported = handled/)
    expect(readAttempts({ folder: join(cwd, 'gossip-workspace') }, '0.1')).toMatchObject([
      { verdict: 'passed' },
    ])
    writeFileSync(join(cwd, 'main.go'), correct)
    await terminal.waitForText('outdated result')
    await terminal.pressAndWait('\r', /^(?!.*outdated).*✓ passed/)
    expect(await check()).toMatch(/found no race in \d+ requests/)
  })

  it("doesn't call an exit a race", async () => {
    const { terminal, check } = await openPass(exitsAsRealProcess)
    expect(await check()).toMatch(/weren't checked.*code 7/s)
    await terminal.pressAndWait('\r', '✓ passed')
  })

  it.skipIf(process.platform !== 'linux')('says what to install without a C compiler', async () => {
    const { check } = await openPass(correct, { CC: 'no-such-compiler' })
    expect(await check()).toMatch(/C compiler.*build-essential/s)
  })

  it.skipIf(process.platform !== 'linux')('leaves no process or build behind after esc or q', async () => {
    const TMPDIR = createTempDir({})
    // These nodes outlive their stdin, so only a kill ends them.
    const source = correct.replace('func main() {', 'func main() {\n\tdefer time.Sleep(time.Hour)')
    const { terminal } = await openPass(source, { TMPDIR })
    for (const key of ['\x1b', 'q']) {
      await terminal.waitForText('R races')
      terminal.press('R')
      const nodes = await vi.waitFor(
        () => {
          const pids = listNodes(listProcessTree(terminal.pid))
          expect(pids).not.toEqual([])
          return pids
        },
        { timeout: 300_000 },
      )
      terminal.press(key)
      await vi.waitFor(() => {
        expect(nodes.filter(readCommandLine)).toEqual([])
        expect(readdirSync(TMPDIR).filter((name) => name.startsWith('gossip-workbench-'))).toEqual([])
      }, 20_000)
    }
    expect(await terminal.exited).toMatchObject({ exitCode: 0 })
  })
})

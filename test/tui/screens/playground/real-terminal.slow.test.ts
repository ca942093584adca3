import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import {
  createCleanEnv,
  createTempDir,
  executable,
  programPath,
  spawnWorkbench,
} from '../../../cli/workbench.ts'
import { keys } from '../../harness/keys.ts'
import { killAllTerminals, startInTerminal } from '../../harness/terminal.ts'

afterAll(killAllTerminals)

const advance = (seconds: number) => ':advance\r'.repeat(seconds)

/** Starts with the clock paused at a known time, so that nothing depends on the machine's speed. */
async function startPaused(args: string[], cwd = createTempDir()) {
  const size = { columns: 80, rows: 24 }
  const terminal = startInTerminal(
    process.execPath,
    [executable, 'play', ...args],
    size,
    createCleanEnv(),
    cwd,
  )
  const press = terminal.pressAndWait
  await terminal.waitForText('No faults')
  await press(':start\r', 'paused at 0 ms')
  await press(advance(1), 'paused at 1.000 s')
  return { terminal, press }
}

describe('the playground in a real terminal', () => {
  it('loses a value on a cut link, and converges once retries are saved', async () => {
    const cwd = createTempDir({ 'play-1.1-1.plan.json': 'mine' })
    const file = join(cwd, 'a.ts')
    copyFileSync(programPath('1.1', 'solution.ts'), file)
    const { terminal, press } = await startPaused(['1.1', '--file', 'a.ts', '--nodes', '2'], cwd)
    await press(':link\r\r', 'partition: n1 | n2')
    await press(`\r\r${advance(1)}`, 'broadcast 2 at n1')
    await press(`b${advance(5)}`, /paused at 7\.00.*No faults .*replicas differ/s)

    writeFileSync(
      file,
      "export default (node) => {\n  node.on('topology', () => { throw new Error('oops') })\n}",
    )
    await terminal.waitForText(/a\.ts:2.*oops/)
    copyFileSync(programPath('1.5', 'variants/batched-acks.ts'), file)
    await terminal.waitForText(/paused at 7\.00.*No faults .*replicas agree/s)

    await press(':save\r', 'Wrote play-1.1-2.plan.json')
    expect(readFileSync(join(cwd, 'play-1.1-1.plan.json'), 'utf8')).toBe('mine')
    terminal.press('q')
    expect((await terminal.exited).exitCode).toBe(0)

    const reopened = await startPaused(['play-1.1-2.plan.json', '--file', 'a.ts'], cwd)
    await reopened.press(':present\r', /paused at 7\.00.*the partition heals.*replicas agree/s)
  })

  it('loses the later write in 4.3 when a clock is skewed', async () => {
    const { press } = await startPaused(['4.3', '--reference'])
    const write = (value: string) =>
      `\r${keys.down}\r${keys.end}${'\b'.repeat(80)}{"type":"write","key":"x","value":"${value}"}\r`
    await press(':skew\r\r', 'n1 clock +60 s')
    await press('b\r', 'cut n1')
    await press(`${write('old')}${advance(1)}`, /write x=old at/)
    await press(keys.down, /↓ n2/)
    await press(`${write('new')}${advance(1)}`, /write x=new at/)
    await press(`b${advance(5)}`, /(old @[\d.]+ +){3}.*Lost write: x = "new".*replicas agree/s)
  })

  it('opens a running cluster without a workspace, and exits with 130 on Ctrl-C', async () => {
    const { terminal, press } = await startPaused([])
    await terminal.waitForText('broadcast 1 at n1')
    await press(`tb\r${advance(5)}`, /Propagation table.*partitioned since.*replicas differ/s)
    await press(`tb${advance(5)}`, /No faults .*replicas agree/)
    terminal.resize({ columns: 30, rows: 8 })
    await terminal.waitForText('too small')
    terminal.press(keys.ctrlC)
    expect((await terminal.exited).exitCode).toBe(130)
    expect(terminal.isAlternateScreen()).toBe(false)
  })

  it('exits if q is pressed before the program is built', async () => {
    const size = { columns: 80, rows: 24 }
    const args = [executable, 'play']
    const terminal = startInTerminal(process.execPath, args, size, createCleanEnv(), createTempDir())
    terminal.press('q')
    expect((await terminal.exited).exitCode).toBe(0)
  })

  it('needs a terminal', async () => {
    const { code, stderr } = await spawnWorkbench(['play'])
    expect([code, stderr]).toEqual([2, expect.stringContaining('needs an interactive terminal')])
  })
})

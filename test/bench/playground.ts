import { appendFileSync, copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { loadTrack } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { listProcessTree } from '../../lib/runtime/isolation/process-tree.ts'
import { startInTerminal } from '../ui/terminal/harness/terminal.ts'
import { formatMs, formatTarget, print, quantile } from './measure.ts'
import { residentMb } from './proc.ts'

const taskNumbers = (process.env.BENCH_TASKS ?? '1.1,1.5').split(',')
const size = { columns: 120, rows: 40 }
const simulatedSeconds = 60

/** Runs 25 nodes at 10 requests/s for a simulated minute. Times are wall-clock, so use a quiet machine. */
export async function benchPlayground(root: string): Promise<void> {
  for (const number of taskNumbers) {
    const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
    const file = path.join(folder, 'program.ts')
    copyFileSync(solutionFile(requireTask(loadTrack(root), number, folder)), file)
    const args = [path.join(root, 'dist/workbench.js'), 'play', number, '--nodes', '25', '--file', file]
    const terminal = startInTerminal(process.execPath, args, size, {}, folder)
    const readClock = () => Number(/([\d.]+) s$/.exec(terminal.frames.at(-1)?.lines[0] ?? '')?.[1] ?? 0)
    const time = async (act: () => void, expected: RegExp) => {
      const startedAt = performance.now()
      act()
      await terminal.waitForText(expected)
      return performance.now() - startedAt
    }
    const timeKey = (key: string, expected: RegExp) => time(() => terminal.press(key), expected)
    const report = (name: string, ms: number, maxMs: number) =>
      print(`${number} playground: ${name}`, formatMs(ms), formatTarget(ms <= maxMs, `≤ ${maxMs} ms`))
    let peakMb = 0
    const sampler = setInterval(() => {
      peakMb = Math.max(peakMb, residentMb(listProcessTree(terminal.pid)))
    }, 250)

    await terminal.waitForText('No faults')
    await timeKey('t', /traffic on/)
    const [startedAt, firstClock] = [performance.now(), readClock()]
    while (readClock() < simulatedSeconds) {
      await sleep(100)
      if (terminal.frames.at(-1)?.lines[0]?.includes('paused')) throw new Error(terminal.screen().join('\n'))
    }
    const pace = ((readClock() - firstClock) * 1000) / (performance.now() - startedAt)
    print(`${number} playground: pace`, `${pace.toFixed(2)} ×`, formatTarget(pace >= 0.98, 'real time'))

    // The table's divider comes from the trace, so this includes the simulation.
    const actions: number[] = []
    for (let round = 0; round < 5; round++) {
      actions.push(await timeKey('b\r', /partitioned since/))
      actions.push(await timeKey('b', /^(?!.*partitioned since).*Propagation table/s))
    }
    report('action, median of 10', quantile(actions, 0.5), 150)
    await timeKey(' ', /paused at/)
    report('rewind', await timeKey('rr', /Rewound/), 1000)
    await timeKey('rrrrrrrr', /paused at 5\d\./)
    report('branch', await timeKey('b\r', /partitioned since.*Branched/s), 1000)
    report('reload', await time(() => appendFileSync(file, '\n'), /Replayed/), 1000)
    clearInterval(sampler)
    print(
      `${number} playground: peak memory, all processes`,
      `${peakMb} MB`,
      formatTarget(peakMb < 500, '< 500 MB'),
    )
    terminal.press('q')
    await terminal.exited
    rmSync(folder, { recursive: true })
  }
}

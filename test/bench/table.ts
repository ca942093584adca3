import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { median } from 'mathjs'
import { startInTerminal } from '../tui/harness/terminal.ts'
import { formatMs, formatTarget, print } from './measure.ts'

const startsPerTask = 3

/** Times `table` from its start to its first frame in a terminal. Times are wall-clock, so use a quiet machine. */
export async function benchTable(root: string): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  for (const task of ['1.1', '2.5', '4.3', '5.1']) {
    const args = [path.join(root, 'dist/workbench.js'), 'table', task]
    const times: number[] = []
    while (times.length < startsPerTask) {
      const startedAt = performance.now()
      const terminal = startInTerminal(process.execPath, args, { columns: 120, rows: 40 }, {}, folder)
      await terminal.waitForText(/reach|correct/)
      times.push(performance.now() - startedAt)
      terminal.press('q')
      await terminal.exited
    }
    const ms = median(times)
    print(`table ${task}, first frame`, formatMs(ms), formatTarget(ms <= 1200, '1.2 s'))
  }
  rmSync(folder, { recursive: true })

  const exampleMs = await timePipedTable(root, ['1.1', '--reference'])
  const gossipMs = await timePipedTable(root, ['--nodes', '1000', '--fanout', '3'])
  const target = formatTarget(gossipMs <= 3 * exampleMs, `3 × ${formatMs(exampleMs)} for table 1.1`)
  print('table --nodes 1000, in a pipe', formatMs(gossipMs), target)
}

async function timePipedTable(root: string, args: string[]): Promise<number> {
  const times: number[] = []
  while (times.length < startsPerTask) {
    const startedAt = performance.now()
    await promisify(execFile)(process.execPath, [path.join(root, 'dist/workbench.js'), 'table', ...args])
    times.push(performance.now() - startedAt)
  }
  return median(times)
}

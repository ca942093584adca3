import { execFile } from 'node:child_process'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { median } from 'mathjs'
import { startInTerminal } from '../tui/harness/terminal.ts'
import { formatMs, formatTarget, print } from './measure.ts'

const startsPerTask = 7

/**
 * Times `table` from its start to its first frame in a terminal. With another checkout, the two take turns, so that a
 * busy machine slows both alike.
 */
export async function benchTable(root: string, otherRoot: string | undefined): Promise<void> {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  for (const task of ['1.1', '2.5', '4.3', '5.1']) {
    const times: number[] = []
    const otherTimes: number[] = []
    while (times.length < startsPerTask) {
      times.push(await timeFirstFrame(root, [task], folder.path))
      if (otherRoot) otherTimes.push(await timeFirstFrame(otherRoot, [task], folder.path))
    }
    const ms = median(times)
    const targetMs = otherRoot ? median(otherTimes) : 1200
    print(`table ${task}, first frame`, formatMs(ms), formatTarget(ms <= targetMs, formatMs(targetMs)))
  }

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

async function timeFirstFrame(root: string, tableArgs: string[], folder: string): Promise<number> {
  const args = [path.join(root, 'dist/workbench.js'), 'table', ...tableArgs]
  const startedAt = performance.now()
  const terminal = startInTerminal(process.execPath, args, { columns: 120, rows: 40 }, {}, folder)
  await terminal.waitForText(/\bn1\b.*space pause/s)
  const ms = performance.now() - startedAt
  terminal.press('q')
  await terminal.exited
  return ms
}

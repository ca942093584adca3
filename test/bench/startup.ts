import { spawnSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { median } from 'mathjs'
import { formatMs, formatTarget, print } from './measure.ts'

const pairs = 25

/** Times the quickest commands in two checkouts, which take turns. */
export function benchStartup(root: string, otherRoot: string): void {
  for (const args of [['list'], ['fanout', '100']]) {
    const times = Array.from({ length: pairs }, () => ({
      own: timeCommand(root, args),
      other: timeCommand(otherRoot, args),
    }))
    const ms = median(times.map(({ own }) => own))
    const otherMs = median(times.map(({ other }) => other))
    print(args.join(' '), formatMs(ms), formatTarget(ms <= otherMs, formatMs(otherMs)))
  }
}

function timeCommand(root: string, args: string[]): number {
  const startedAt = performance.now()
  const { status } = spawnSync(process.execPath, [path.join(root, 'dist/workbench.js'), ...args], {
    cwd: tmpdir(),
  })
  if (status !== 0) throw new Error(`${args.join(' ')} failed in ${root}.`)
  return performance.now() - startedAt
}

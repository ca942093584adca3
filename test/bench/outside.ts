import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { findExecutable } from '../support/find-executable.ts'
import { print } from './measure.ts'
import { residentMb } from './proc.ts'

const load = '-w broadcast --node-count 25 --rate 100 --latency 100 --time-limit 20 --json'.split(' ')
/** The least wall time that was measured for `maelstrom test` with these flags. 30 s of it are waiting. */
const maelstromMs = 36_000

/** `workbench test` with a Go node that batches and one that doesn't, simulated and as real processes. */
export async function benchOutside(root: string): Promise<void> {
  if (findExecutable('go') === undefined) return print('test of a Go node', 'skipped', 'Go is not installed')
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const file = path.join(folder, 'main.go')
  const source = readFileSync(path.join(root, 'test/bench/node.go'), 'utf8')
  for (const [name, batchMs] of Object.entries({ light: 500, heavy: 0 })) {
    writeFileSync(file, source.replace('batchMs = 0', `batchMs = ${batchMs}`))
    // This one builds it.
    await tested(root, file, '--node-count', '1', '--time-limit', '1')
    const { ms, results } = await tested(root, file)
    const what = `test, ${name} Go node`
    print(
      `${what}, ${results.net.servers.sendCount} messages`,
      `${ms.toFixed(0)} ms`,
      `${(ms / maelstromMs).toFixed(2)} × Maelstrom`,
    )
    const real = await tested(root, file, '--real')
    print(
      `${what}, --real: p99 of lateness`,
      `${real.results.lateMs.p99.toFixed(1)} ms`,
      `harness ${real.mb} MB`,
    )
  }
  rmSync(folder, { recursive: true })
}

async function tested(root: string, file: string, ...flags: string[]) {
  const args = [path.join(root, 'dist/workbench.js'), 'test', '--bin', file, ...load, ...flags]
  const startedAt = performance.now()
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  let mb = 0
  const sampling = setInterval(() => {
    mb = Math.max(mb, residentMb([child.pid as number]))
  }, 20)
  const results = JSON.parse(await text(child.stdout))
  clearInterval(sampling)
  if (results.valid !== true) throw new Error(`The test is not valid: ${JSON.stringify(results)}`)
  return { results, mb, ms: performance.now() - startedAt }
}

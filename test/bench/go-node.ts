import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { findExecutable } from '../support/find-executable.ts'
import { print } from './measure.ts'
import { residentMb } from './proc.ts'

const workloadFlags = '-w broadcast --node-count 25 --rate 100 --latency 100 --time-limit 20 --json'.split(
  ' ',
)
/** The best wall time measured for `maelstrom test` with these flags, including 30 s of waiting. */
const maelstromMs = 36_000

/** `workbench test` with a Go node that batches and one that doesn't, simulated and as real processes. */
export async function benchGoNode(root: string): Promise<void> {
  if (findExecutable('go') === undefined) return print('test of a Go node', 'skipped', 'Go is not installed')
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'))
  const file = path.join(folder, 'main.go')
  const source = readFileSync(path.join(root, 'test/bench/node.go'), 'utf8')
  for (const [name, batchMs] of Object.entries({ light: 500, heavy: 0 })) {
    writeFileSync(file, source.replace('batchMs = 0', `batchMs = ${batchMs}`))
    // Warm the build cache.
    await runWorkload(root, file, '--node-count', '1', '--time-limit', '1')
    const { ms, results } = await runWorkload(root, file)
    const label = `test, ${name} Go node`
    print(
      `${label}, ${results.net.servers.sendCount} messages`,
      `${ms.toFixed(0)} ms`,
      `${(ms / maelstromMs).toFixed(2)} × Maelstrom`,
    )
    const real = await runWorkload(root, file, '--real')
    print(
      `${label}, --real: p99 scheduling delay`,
      `${real.results.lateMs.p99.toFixed(1)} ms`,
      `harness ${real.mb} MB`,
    )
  }
  rmSync(folder, { recursive: true })
}

async function runWorkload(root: string, file: string, ...flags: string[]) {
  const args = [path.join(root, 'dist/workbench.js'), 'test', '--bin', file, ...workloadFlags, ...flags]
  const startedAt = performance.now()
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  let mb = 0
  const sampler = setInterval(() => {
    mb = Math.max(mb, residentMb([child.pid as number]))
  }, 20)
  const results = JSON.parse(await text(child.stdout))
  clearInterval(sampler)
  if (results.valid !== true) throw new Error(`The test is not valid: ${JSON.stringify(results)}`)
  return { results, mb, ms: performance.now() - startedAt }
}

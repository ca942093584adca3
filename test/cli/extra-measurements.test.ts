import { expect, it } from 'vitest'
import { runWorkbench } from './in-process.ts'
import { programPath } from './workbench.ts'

const file = programPath('4.5', 'variants/full-state.js')
const grade = (...options: string[]) => runWorkbench(['grade', '4.5', '--file', file, ...options])

it('benchmarks a store against the reference for each cluster size and fault', async () => {
  const { code, stdout } = await grade('--json', '--seed', '3')
  expect(code).toBe(0)
  const { cells } = JSON.parse(stdout).reports[0].benchmark
  expect(cells).toMatchObject(
    ['normal', 'loss', 'partition'].flatMap((fault) =>
      [5, 10, 25].map((replicas) => ({ replicas, fault, seed: 3001 })),
    ),
  )
  for (const { own, reference } of cells) {
    expect(own.writes).toBe(reference.writes)
    expect(own.reads).toBe(reference.reads)
    expect(own.convergenceMs.max).toBeGreaterThan(own.convergenceMs.p50)
    expect(own).not.toEqual(reference)
  }
})

it('charts the benchmark below the report', async () => {
  const { stdout } = await grade()
  expect(stdout).toMatch(/^✓ 4\.5 .*\|@+ +\d/s)
  expect(stdout.match(/^ {2}partition +25 +[a-z]+/gm)).toHaveLength(2)
})

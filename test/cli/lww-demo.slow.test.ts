import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import type { RaceOutcome } from '../../lib/demos/lww/outcome.ts'
import { expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { createTempDir, programPath } from './workbench.ts'

type Demo = {
  files: { lww: string; vv: string }
  race: { lww: RaceOutcome; vv: RaceOutcome }
  losses: { cells: { clients: number; acknowledged: number; lost: { lww: number; vv: number } }[] }
}

const runDemo = (args: string, options?: { cwd: string }): Promise<Demo> =>
  runJson(`lww-demo --trials 1 ${args}`, options)

describe('workbench lww-demo', () => {
  it('shows its progress, and keeps it out of the JSON', async () => {
    const env = { WORKBENCH_PROGRESS_SECONDS: '0.001' }
    const { stdout, stderr } = await runWorkbench('lww-demo --trials 1 --json', { env })
    expect(stderr).toMatch(/Still measuring after \d+ s\. \d+ of 12 settings done/)
    expect(JSON.parse(stdout).losses.cells).toHaveLength(12)
  })

  it('gives both stores the same requests at the same times', async () => {
    const { race } = await runDemo('--clients 3 --replicas 3')
    const listWriteTimes = ({ writes }: RaceOutcome) =>
      writes.map(({ name, receivedAt }) => `${name} ${receivedAt}`)
    expect(listWriteTimes(race.vv)).toEqual(listWriteTimes(race.lww))
    expect(race.lww.writes).toHaveLength(6)
  })

  it('keeps one of four concurrent writes with LWW, and all four with version vectors', async () => {
    const { race } = await runDemo('--clients 4 --replicas 4 --writes 1 --skew 0 --seed 3')
    expect(race.lww.lost).toHaveLength(3)
    expect(race.vv.lost).toEqual([])
    expect(Object.values(race.vv.settledCarts)).toEqual(
      Array(4).fill([['bread'], ['eggs'], ['jam'], ['milk']]),
    )
    expect(race.vv.resolution?.cart.toSorted()).toEqual(['bread', 'eggs', 'jam', 'milk'])
  })

  it('loses nothing with a single client', async () => {
    const { race, losses } = await runDemo('--clients 1 --writes 3')
    expect(race.lww).toMatchObject({ acknowledged: ['eggs', 'bread', 'milk'], lost: [] })
    for (const { clients, lost } of losses.cells) if (clients === 1) expect(lost).toEqual({ lww: 0, vv: 0 })
  })

  it('measures losses with LWW and none with version vectors', async () => {
    const { cells } = (await runDemo('')).losses
    expect(
      cells.filter(({ clients }) => clients > 1).reduce((sum, { lost }) => sum + lost.lww, 0),
    ).toBeGreaterThan(0)
    expect(cells.every(({ lost }) => lost.vv === 0)).toBe(true)
    expect(cells.every(({ clients, acknowledged }) => acknowledged === clients * 4)).toBe(true)
  })
})

describe('workbench lww-demo --mine', () => {
  const folder = createTempDir()
  const workspace = path.join(folder, 'gossip-workspace')
  const file = path.join(workspace, '4-epidemic-crdts', '4-lww-data-loss.ts')

  it('requires a workspace with a started store task', async () => {
    await expectUsageError('lww-demo --mine', 'no-workspace', folder)
    await runWorkbench('start', { cwd: folder })
    await expectUsageError('lww-demo --mine', 'no-own-store', workspace)
  })

  it("runs the learner's store", async () => {
    copyFileSync(programPath('4.4', 'variants/stars.ts'), file)
    const { files, race } = await runDemo('--mine', { cwd: workspace })
    expect(files).toEqual({ lww: file, vv: file })
    expect(race.lww.lost).toEqual(['eggs', 'milk'])
  })

  const saveEdited = (from: string, to: string) => {
    const source = readFileSync(programPath('4.4', 'variants/stars.ts'), 'utf8')
    expect(source).toContain(from)
    writeFileSync(file, source.replace(from, to))
  }

  it("doesn't need the star's context in a read", async () => {
    saveEdited('context: elementwiseMax', 'unused: elementwiseMax')
    const { race } = await runDemo('--mine', { cwd: workspace })
    expect(race.vv.resolution?.vc).toEqual({ c1: 2, c2: 3 })
  })

  it('counts the losses of a store that drops siblings, in the race and in the chart', async () => {
    saveEdited('mode = body.mode as typeof mode', "mode = 'lww'")
    const { race, losses } = await runDemo('--mine', { cwd: workspace })
    expect(race.vv.lost).toEqual(['eggs', 'milk'])
    expect(losses.cells.at(-1)?.lost.vv).toBeGreaterThan(0)
  })

  it.each([
    ['never replicates', 'node.every(200', 'node.every(200_000'],
    ['rejects reads', 'node.error(20', 'node.error(11'],
  ])('counts nothing for a store that %s', async (_, from, to) => {
    saveEdited(from, to)
    await expectUsageError('lww-demo --mine', 'store-failed', workspace)
  })

  it("runs the learner's 4.3 as the last-writer-wins store", async () => {
    const lwwFile = path.join(workspace, '4-epidemic-crdts', '3-lww-kv.ts')
    copyFileSync(programPath('4.3', 'solution.ts'), lwwFile)
    copyFileSync(programPath('4.4', 'variants/stars.ts'), file)
    const { files, race } = await runDemo('--mine', { cwd: workspace })
    expect([files.lww, race.lww.lost]).toEqual([lwwFile, ['eggs', 'milk']])
  })

  it('reports a store that throws', async () => {
    writeFileSync(file, 'export default function (node) { throw new Error("not today") }')
    expect(await expectUsageError('lww-demo --mine', 'store-failed', workspace)).toContain(file)
  })
})

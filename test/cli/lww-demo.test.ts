import { copyFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { expectSuccess, expectUsageError, runJson, runWorkbench } from './in-process.ts'
import { createTempDir, measureWidth, programPath } from './workbench.ts'

type Write = { name: string; receivedAt: number; outcome: { kind: string } }
type StoreResult = {
  writes: Write[]
  settledValues: { [node: string]: string[] }
  resolution?: { write: { name: string }; convergedAt: number }
}
type Demo = {
  files: { lww: string; vv: string }
  race: { lww: StoreResult; vv: StoreResult }
  losses: { cells: { clients: number; acknowledged: number; lost: { lww: number; vv: number } }[] }
}

const runDemo = (args: string, options?: { cwd: string }): Promise<Demo> =>
  runJson(`lww-demo --trials 1 ${args}`, options)
const listLostWrites = ({ writes }: StoreResult) =>
  writes.filter(({ outcome }) => outcome.kind === 'lost').map(({ name }) => name)

describe('workbench lww-demo', () => {
  it('shows a write that LWW loses and version vectors keep', async () => {
    const text = await expectSuccess('lww-demo --trials 1')
    const lost = listLostWrites((await runDemo('')).race.lww)
    expect(lost).toHaveLength(1)
    expect(text).toMatch(/500\sms/)
    expect(text).toMatch(new RegExp(`^ +${lost[0]} .*LOST +sibling`, 'm'))
    expect(measureWidth(text)).toBeLessThanOrEqual(80)
  })

  it('gives both stores the same requests at the same times', async () => {
    const { race } = await runDemo('--clients 3 --replicas 3')
    const listWriteTimes = ({ writes }: StoreResult) =>
      writes.map(({ name, receivedAt }) => `${name} ${receivedAt}`)
    expect(listWriteTimes(race.vv)).toEqual(listWriteTimes(race.lww))
    expect(race.lww.writes).toHaveLength(6)
  })

  it('keeps one of four concurrent writes with LWW, and all four with version vectors', async () => {
    const { race } = await runDemo('--clients 4 --replicas 4 --writes 1 --skew 0 --seed 3')
    expect(listLostWrites(race.lww)).toHaveLength(3)
    expect(listLostWrites(race.vv)).toEqual([])
    expect(Object.values(race.vv.settledValues)).toEqual(Array(4).fill(['bread', 'eggs', 'jam', 'milk']))
    expect(race.vv.resolution).toMatchObject({
      write: { name: 'bread+eggs+jam+milk' },
      convergedAt: expect.any(Number),
    })
  })

  it('loses nothing with a single client', async () => {
    const { race, losses } = await runDemo('--clients 1 --writes 3')
    expect(race.lww.writes.map(({ outcome }) => outcome.kind)).toEqual(['built-on', 'built-on', 'kept'])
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

  it('reports a margin of error that shrinks with more trials', async () => {
    const getMarginOfError = async (trials: string) => {
      const { stdout } = await runWorkbench(['lww-demo', '--trials', trials])
      return Number(/(\d+)\s(percentage\s)?points/.exec(stdout)?.[1])
    }
    const [few, many] = await Promise.all([getMarginOfError('2'), getMarginOfError('6')])
    expect(few).toBeGreaterThan(many)
    expect(many).toBeGreaterThan(0)
  })

  it('is deterministic', async () => {
    expect(await runDemo('--seed 9')).toEqual(await runDemo('--seed 9'))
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
    copyFileSync(programPath('4.4', 'solution.ts'), file)
    const { files, race } = await runDemo('--mine', { cwd: workspace })
    expect(files).toEqual({ lww: file, vv: file })
    expect(listLostWrites(race.lww)).toHaveLength(1)
  })

  it('reports a store that throws', async () => {
    writeFileSync(file, 'export default function (node) { throw new Error("not today") }')
    expect(await expectUsageError('lww-demo --mine', 'store-failed', workspace)).toContain(file)
  })
})

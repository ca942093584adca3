import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createPlaygroundServices } from '../../lib/cli/tui-services/playground.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { loadAttack, saveAttack } from '../../lib/playground/challenges/saved-attacks.ts'
import { readPlanFile } from '../../lib/playground/play/plan-file.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir, programPath, track } from './workbench.ts'

const stored = (name: string) => join(findPackageRoot(), 'test/stored/plans', name)
const readText = (name: string) => readFileSync(stored(name), 'utf8')
const readJson = (name: string) => JSON.parse(readText(name))

const planFrom300 = '3.0.0/play-3.2-1.plan.json'
const planFrom323 = '3.2.3/play-3.2-1.plan.json'
const planFrom400 = '4.0.0/play-3.2-1.plan.json'
const attackFrom400 = '4.0.0/1.1-no-dedup-yours_1799464251326.plan.json'
const storeAttack = '1.0.0/4.3-no-tie-breaker-yours.plan.json'
const treeAttack = '2.0.0/3.1-one-message-yours_1799136236775.plan.json'
const ackAttack = '2.0.0/play-3.2-1.plan.json'
const attackFrom322 = '3.2.2/4.3-no-tie-breaker-yours_1799136273269.plan.json'
const attackFrom323 = '3.2.3/4.3-no-tie-breaker-yours_1799136255385.plan.json'

const { polls } = readJson(planFrom323).plan
const treeInfo = [1, 2, 3, 4, 5, 6, 7].map((n) => ({
  at: 0,
  client: `c${n}`,
  node: `n${n}`,
  body: { type: 'tree_info' },
  isSetup: true,
}))

it.each([
  [planFrom400, {}],
  [attackFrom400, {}],
  [planFrom323, {}],
  [attackFrom323, {}],
  ['3.2.2/play-3.2-1.plan.json', {}],
  [attackFrom322, {}],
  [planFrom300, { polls }],
  [ackAttack, { polls }],
  [treeAttack, { operations: [...treeInfo, ...readJson(treeAttack).plan.operations] }],
  [storeAttack, { epochMs: readJson(attackFrom323).plan.epochMs }],
])('loads all of %s, and adds only what it lacks', async (name, added) => {
  const { task, plan } = readJson(name)
  expect(await readPlanFile(stored(name))).toStrictEqual({ task, plan: { ...plan, ...added } })
})

it('loads a plan that 3.2.3 repeated with more reads', async () => {
  const { plan, ...file } = readJson(planFrom323)
  const cwd = createTempDir({
    'a.plan.json': JSON.stringify({ ...file, plan: { ...plan, readsMore: true } }),
  })
  expect((await readPlanFile(join(cwd, 'a.plan.json'))).plan).toStrictEqual({ ...plan, isolatesReads: true })
})

/** Replays a copy of a stored file in which `edit` replaces fields of the plan. */
async function replay(name: string, program: string, edit: object = {}) {
  const file = readJson(name)
  const text = JSON.stringify({ ...file, plan: { ...file.plan, ...edit } })
  const cwd = createTempDir({ 'a.plan.json': text })
  const args = ['replay', 'a.plan.json', '--file', programPath(file.task, program)]
  const { code, stdout, stderr } = await runWorkbench(args, { cwd })
  expect(readFileSync(join(cwd, 'a.plan.json'), 'utf8')).toBe(text)
  return { code, output: collapseWhitespace(stdout + stderr) }
}

describe.concurrent('replay', () => {
  it.each([
    [planFrom300, 'variants/waits-for-subtree.ts', 0, 'The replicas agree'],
    [planFrom300, 'mistakes/no-fallback.ts', 1, "didn't converge"],
    [ackAttack, 'mistakes/premature-ack.ts', 0, 'Every live node got every acknowledged value'],
    [treeAttack, 'solution.ts', 1, 'meets the goal in 1 move'],
    [storeAttack, 'mistakes/no-tie-breaker.ts', 1, 'meets the goal in 0 moves'],
    [storeAttack, 'solution.ts', 0, "doesn't meet the goal"],
    [attackFrom322, 'mistakes/no-tie-breaker.ts', 1, 'meets the goal in 0 moves'],
    [attackFrom323, 'mistakes/no-tie-breaker.ts', 1, 'meets the goal in 0 moves'],
    [attackFrom400, 'mistakes/no-dedup.ts', 1, 'meets the goal in 0 moves'],
    [attackFrom400, 'solution.ts', 0, "doesn't meet the goal"],
  ])('judges %s with %s', async (name, program, code, output) => {
    expect(await replay(name, program)).toEqual({ code, output: expect.stringContaining(output) })
  })

  it.each([
    ['no polls', ackAttack, { polls: [] }],
    ['a slower check_acks', ackAttack, { polls: [polls[0], { ...polls[1], everyMs: 60_000 }] }],
    ['part of the setup', treeAttack, { operations: treeInfo.slice(1) }],
    ['message loss', treeAttack, { loss: 1 }],
    ['another epoch', storeAttack, { epochMs: 0 }],
  ])('rejects an attack that was edited to have %s', async (_, name, edit) => {
    expect(await replay(name, 'solution.ts', edit)).toEqual({
      code: 2,
      output: expect.stringContaining("The plan's cluster isn't the challenge's"),
    })
  })

  it('counts the polls that an upgrade adds toward the limit', async () => {
    expect(await replay(planFrom300, 'solution.ts', { until: 86_000_000 })).toEqual({
      code: 2,
      output: expect.stringContaining('plan.polls: expected at most'),
    })
  })
})

it("observes every written key in a store's playground plan", async () => {
  const file = readJson(storeAttack)
  const plan = { ...file.plan, scenario: 'playground' }
  const folder = createTempDir({ 'a.plan.json': JSON.stringify({ ...file, plan }) })
  expect((await readPlanFile(join(folder, 'a.plan.json'))).plan).toEqual({
    ...plan,
    observe: { ...plan.observe, addsWrittenKeys: true },
  })
})

describe('a file from a newer release', () => {
  const toNewer = (name: string) =>
    readText(name).replace('"version": 1', '"version": 2').replace('"seed"', '"newField": 1, "seed"')

  it.each(['replay', 'play'])('is rejected by %s, and left untouched', async (command) => {
    const text = toNewer(planFrom323)
    const cwd = createTempDir({ 'a.plan.json': text })
    const message = await expectUsageError(`${command} a.plan.json`, 'newer-plan-file', cwd)
    expect(message).toMatch(/a\.plan\.json: a newer release .* Update the workbench/)
    expect(readFileSync(join(cwd, 'a.plan.json'), 'utf8')).toBe(text)
  })

  it("isn't replaced by the playground's save", async () => {
    const text = toNewer(planFrom323)
    const folder = createTempDir({ 'play-3.2-1.plan.json': text })
    const { save } = createPlaygroundServices({ folder }, folder, () => expect.unreachable())
    const { plan } = readJson(planFrom323)
    await save({ task: requireTask(track, '3.2', folder), plan, file: '', isReference: true })
    expect(readFileSync(join(folder, 'play-3.2-1.plan.json'), 'utf8')).toBe(text)
    expect(readFileSync(join(folder, 'play-3.2-2.plan.json'), 'utf8')).toBe(readText(planFrom323))
  })

  it("isn't replaced by a later win", async () => {
    const workspace = { folder: createTempDir() }
    const id = { task: '4.3', slug: 'no-tie-breaker' }
    const { plan } = readJson(attackFrom323)
    saveAttack(workspace, id, plan, '2027-01-01')
    const folder = join(workspace.folder, '.workbench/attacks')
    const file = join(folder, readdirSync(folder).join())
    writeFileSync(file, toNewer(attackFrom323))
    await expect(loadAttack(workspace, id)).rejects.toMatchObject({ code: 'newer-plan-file', exitCode: 2 })
    saveAttack(workspace, id, plan, '2027-01-02')
    expect(readFileSync(file, 'utf8')).toBe(toNewer(attackFrom323))
    expect(await loadAttack(workspace, id)).toEqual(plan)
  })
})

import { expect, it } from 'vitest'
import { createTempDir, spawnWorkbench } from '../../cli/workbench.ts'
import { getLogs, setUpHarness } from '../../runtime/sandbox/harness.ts'
import { createPlan } from '../../support/run.ts'

const harness = await setUpHarness()

/** Floods empty messages. The values travel through `box`, which is deleted whenever it's empty. */
const createMailbox = (box: string) => `function start(node) {
  const seen = new Set()
  let neighbors = []
  function learn(value) {
    if (seen.has(value)) return
    seen.add(value)
    for (const neighbor of neighbors) {
      if (typeof ${box} === 'undefined') ${box} = []
      ${box}.push({ link: node.id + neighbor, value })
      node.send(neighbor, { type: 'ping' })
    }
  }
  node.on('topology', ({ topology }) => { neighbors = topology[node.id]; return { type: 'topology_ok' } })
  node.on('broadcast', ({ message }) => { learn(message); return { type: 'broadcast_ok' } })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('ping', (_, { src }) => {
    if (typeof ${box} === 'undefined') return
    const index = ${box}.findIndex(({ link }) => link === src + node.id)
    if (index === -1) return
    const [{ value }] = ${box}.splice(index, 1)
    if (${box}.length === 0) delete ${box}
    learn(value)
  })
}
`
const sharesSet = `globalThis.seen ??= new Set()
export default function (node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => { seen.add(message); return { type: 'broadcast_ok' } })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}`
const asNodeApi = 'export default start'
const asStdio = `const handlers = {}
const node = {
  on: (type, handler) => { handlers[type] = handler },
  send: (dest, body) => console.log(JSON.stringify({ src: node.id, dest, body })),
}
node.on('init', (body) => { node.id = body.node_id; return { type: 'init_ok' } })
start(node)
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  const reply = handlers[body.type](body, { src })
  if (reply) node.send(src, { ...reply, in_reply_to: body.msg_id })
})`

it.each([
  ['a built-in', createMailbox('Math.box') + asNodeApi],
  ['a prototype', createMailbox('Set.prototype.box') + asNodeApi],
  ['a set', sharesSet],
  ["a stdin/stdout node's `global`", createMailbox('global.box') + asStdio],
  ['an implicit global', createMailbox('box').replace('delete box', 'box = undefined') + asStdio],
])('fails nodes that share %s, and says why', async (_name, program) => {
  const { report } = await harness.grade(program, 'program.js')
  expect(report.verdict).toBe('violated')
  expect(report.notes).toContainEqual(expect.objectContaining({ id: 'shared-globals' }))
})

it('gives the same failure in a replay', async () => {
  const cwd = createTempDir({ 'program.js': createMailbox('globalThis.box') + asNodeApi })
  const graded = await spawnWorkbench(['grade', '1.1', 'program.js'], { cwd })
  const replayed = await spawnWorkbench(/replay .*/.exec(graded.stdout)?.[0].split(' ') ?? [], { cwd })
  for (const { stdout } of [graded, replayed]) {
    expect(stdout).toContain('Every value reaches every node')
    expect(stdout).toMatch(/real\s+nodes\s+share\s+no\s+memory/)
    expect(stdout.split('\n').length).toBeLessThanOrEqual(60)
  }
})

it("doesn't keep a global through a restart, even if it's deleted before the run ends", async () => {
  const program = `export default function (node) {
    node.log(globalThis[node.id])
    globalThis[node.id] = 'saved'
    node.after(2000, () => delete globalThis[node.id])
  }`
  const plan = createPlan({ until: 5000, faults: [{ kind: 'crash', node: 'n1', at: 100, restartAt: 200 }] })
  const [trace] = await harness.run(program, plan)
  expect(getLogs(trace)).toEqual(['undefined', 'undefined', 'undefined'])
})

it('passes a global that is a constant or a cache', async () => {
  const globals = 'globalThis.LIMIT = 3; (globalThis.squares ??= new Map()).set(LIMIT, LIMIT ** 2);'
  await harness.expectPass(`${globals}\n${harness.solution}`)
})

it("doesn't blame a harmless global for another bug", async () => {
  const program = `globalThis.LIMIT = 3\n${createMailbox('node.box')}${asNodeApi}`
  const { report } = await harness.grade(program, 'program.js')
  expect(report.verdict).toBe('violated')
  expect(report.notes ?? []).toEqual([])
})

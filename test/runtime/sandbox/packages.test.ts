import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repository } from '../../package/npm.ts'
import { createPlan, request } from '../../support/run.ts'
import { yjsSet } from '../../support/yjs-set.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

it('gives Yjs the same trace for the same seed, and other client IDs for another', async () => {
  const program = yjsSet
    .replace("'yjs'", JSON.stringify(join(repository, 'node_modules/yjs/dist/yjs.mjs')))
    .replace('new Y.Doc()', 'new Y.Doc(); node.log(doc.clientID)')
  const add = request(100, 'n1', 'add', 'c1')
  const operations = [{ ...add, body: { type: 'add', element: 7 } }]
  const plans = [1, 2, 1].map((seed) => createPlan({ seed, operations, until: 1000 }))
  const [first, other, again] = await harness.run(program, ...plans)
  expect(first?.end.kind).toBe('finished')
  expect(again).toEqual(first)
  expect(new Set([first, other].flatMap(getLogs)).size).toBe(4)
})

const loadEverything = `[Buffer, Buffer.prototype, URL, EventTarget, AbortSignal, btoa, require('assert'), require('events'),
  require('path'), require('stream').Readable, require('string_decoder'), require('util').types]`

it.each([
  ['a program that uses the node API', 'export default () => {}'],
  ['a stdin/stdout node', 'process.stdin.resume()'],
])('shares no package between the nodes or runs of %s, and leaks no host object', async (_name, ending) => {
  const program = `const all = ${loadEverything}
console.error(all.filter((value) => value.mark || !(value instanceof Object)).length)
for (const value of all) value.mark = true
${ending}`
  const plan = createPlan({ operations: [], until: 10 })
  expect((await harness.run(program, plan, plan)).flatMap(getLogs)).toEqual(['0', '0', '0', '0'])
})

it('runs AbortSignal.timeout on the virtual clock', async () => {
  const program = `export default () => {
  AbortSignal.timeout(60_000).onabort = ({ target }) => console.log(performance.now(), target.reason.name)
}`
  const [trace] = await harness.run(program, createPlan({ nodes: ['n1'], operations: [], until: 70_000 }))
  expect(getLogs(trace)).toEqual(['60000 TimeoutError'])
})

it('pipes stdin through a Transform to stdout', async () => {
  const program = `const reply = (chunk, _, done) => {
  const { src, dest, body } = JSON.parse(chunk)
  console.error(body.type)
  done(null, JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id } }) + '\\n')
}
process.stdin.pipe(new (require('stream').Transform)({ transform: reply })).pipe(process.stdout)`
  const operations = [request(100, 'n1', 'ping', 'c1')]
  const [trace] = await harness.run(program, createPlan({ nodes: ['n1'], operations, until: 6000 }))
  expect(trace?.end.kind).toBe('finished')
  expect(getLogs(trace)).toContain('ping')
})

import path from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()
const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1, { isolatesNodes: true })
afterAll(() => sandbox.close())

const helpers = `
const { getPrototypeOf } = Object
/** Node.js calls a proxy with an arguments array from the runner's own realm. */
function getHostArray() {
  Error.prepareStackTrace = new Proxy(() => {}, { apply: (_target, _this, args) => args })
  const args = new Error().stack
  delete Error.prepareStackTrace
  return args
}
/** V8 creates call sites in the realm of the function that reads the stack. Newer versions read it with a getter. */
function getCallSite(array) {
  const { getOwnPropertyDescriptor } = getPrototypeOf(getPrototypeOf(array)).constructor
  let getStack
  try { array.map() } catch (error) { getStack = getOwnPropertyDescriptor(error, 'stack').get }
  Error.prepareStackTrace = (_error, [site]) => site
  const site = getStack ? getStack.call(new Error()) : getOwnPropertyDescriptor(new Error(), 'stack').value
  delete Error.prepareStackTrace
  return site
}`

it.each([
  ['Math', 'Math'],
  ['the node API', 'node.send'],
  ['the list of nodes', 'node.nodeIds'],
  ['the prototype of a timer', 'getPrototypeOf(node.after(1, () => {}))'],
  ['the prototype of a NodeError', 'getPrototypeOf(node.error(1))'],
  ['the prototype of a call site', 'getPrototypeOf(getCallSite([]))'],
  ["the prototype of the runner's arrays", 'getPrototypeOf(getHostArray())'],
  ["the prototype of the runner's call sites", 'getPrototypeOf(getCallSite(getHostArray()))'],
])("doesn't share %s with other nodes, incarnations or runs", async (_name, object) => {
  const program = `${helpers}
export default function (node) {
  const shared = ${object}
  node.log(shared.owner)
  Reflect.set(shared, 'owner', node.id)
  // Cleaning up hides the sharing from a check at the end of the run.
  if (shared === Math) node.after(500, () => delete shared.owner)
}`
  const plan = createPlan({ faults: [{ kind: 'crash', node: 'n1', at: 100, restartAt: 200 }] })
  const traces = await runBundle(sandbox, await harness.bundle(program, 'program.js'), [plan, plan])
  expect(traces.map(getLogs)).toEqual(Array(2).fill(Array(3).fill('undefined')))
})

it("doesn't deliver a function that a message inherits as its ID", async () => {
  const program = `
let id
Object.prototype.toJSON = function () {
  if (this.type === 'gift') console.error(typeof Object.getOwnPropertyDescriptor(this, 'msg_id')?.value)
  return this
}
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  if (body.type !== 'init') return
  id = body.node_id
  send(src, { type: 'init_ok', in_reply_to: body.msg_id })
  if (id === 'n1') setTimeout(() => {
    Object.prototype.msg_id = () => {}
    console.log('{"src":"n1","dest":"n2","body":{"type":"gift"}}')
    delete Object.prototype.msg_id
  }, 100)
})`
  const [trace] = await runBundle(sandbox, await harness.bundle(program, 'stdio.js'), [createPlan()])
  expect(getLogs(trace)).toEqual(['undefined'])
})

it("gives a sloppy-mode program none of the runner's objects in a stack trace", async () => {
  const program = `
function countForeignObjects() {
  Error.prepareStackTrace = (_error, sites) => sites.flatMap((site) => [site.getThis(), site.getFunction()])
  const reached = new Error().stack
  delete Error.prepareStackTrace
  console.error(reached.filter((value) => Object(value) === value && !(value instanceof Object)).length)
}
countForeignObjects()
Promise.resolve().then(countForeignObjects)
process.stdin.once('data', countForeignObjects)`
  const [trace] = await runBundle(sandbox, await harness.bundle(program, 'sloppy.js'), [createPlan()])
  expect(new Set(getLogs(trace))).toEqual(new Set(['0']))
})

it('gives the same report as it does with a shared realm', async () => {
  const options = await harness.createGradeOptions('1.5')
  const shared = await grade(options)
  const isolated = await grade({ ...options, sandbox })
  expect(isolated.report).toEqual(shared.report)
})

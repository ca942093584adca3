import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { buildDeclarations } from '../../../bin/build/declarations.mjs'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { solutionFile } from '../../../lib/course/track/solutions.ts'
import { typeCheck } from './type-check.ts'

const tasks = allTasks(loadTrack())
const declarations = await buildDeclarations()

const accepted = {
  'an async handler': `node.on('read', async () => ({ type: 'read_ok', messages: [1, 'a'] }))`,
  'a handler that may not reply': `node.on('broadcast', ({ message }) => { if (message) return { type: 'broadcast_ok' } })`,
  'a handler that returns nothing': `node.on('broadcast', async () => {})`,
  'an error reply': `node.on('read', () => (node.id ? { type: 'error', code: 11 } : { type: 'read_ok', messages: [] }))`,
  'a read-only array': `node.on('read', () => ({ type: 'read_ok', messages: node.peers }))`,
  'an undeclared handler': `node.on('mine', (body) => ({ type: 'mine_ok', x: body.anything.at.all }))`,
  'an undeclared rpc': `node.rpc('n2', { type: 'mine', x: 1 }).then((reply) => reply.anything.at.all)`,
  'an undeclared reply': `node.on('mine', (_, message) => node.reply(message, { type: 'mine_ok', x: 1 }))`,
  'a body of unknown type': `const relay = (body: Body) => node.send('n2', body)`,
  'forwarding a request': `node.on('broadcast', (body) => node.send('n2', body))`,
  'a declared message': `node.on('gossip', ({ values }) => ({ type: 'gossip_ok', added: values.length }))`,
  'nested literals in a reply': `node.on('nested', () => ({ type: 'nested_ok', pairs: [['a', 1]], json: { a: [[1]] } }))`,
  'a declared rpc': `node.rpc('n2', { type: 'gossip', values: [1] }).then(({ added }) => added.toFixed())`,
  "a field added to the task's message": `node.on('broadcast', ({ message, hops = 0 }) => node.send('n2', { type: 'broadcast', message, hops: hops + 1 }))`,
  'a helper that takes a plain Node': `const help = (plain: Node) => plain.on('read', () => ({ type: 'x', y: 1 })); help(node)`,
  'a generic wrapper around a plain Node': `const wrap = <T extends string>(plain: Node, type: T) => plain.on(type, (body) => plain.rpc('n2', { type, x: body.x }))`,
}

/** Each case has the code and text that its error must contain. */
const rejected = {
  'a misspelled request field': [`node.on('broadcast', ({ mesage }) => {})`, 'mesage'],
  'a misused request field': [`node.on('broadcast', ({ message }) => { message.toFixed() })`, 'toFixed'],
  'a wrong reply type': [`node.on('broadcast', () => ({ type: 'broadcast_okay' }))`, 'broadcast_okay'],
  'a missing reply field': [`node.on('read', () => ({ type: 'read_ok' }))`, "'messages' is missing"],
  'a misspelled reply field': [
    `node.on('read', async () => ({ type: 'read_ok', values: [] }))`,
    "'messages' is missing",
  ],
  'an extra reply field': [
    `node.on('read', () => ({ type: 'read_ok', messages: [], count: 0 }))`,
    'unexpectedReplyField: "count"',
  ],
  'an extra field in an async reply': [
    `node.on('broadcast', async () => ({ type: 'broadcast_ok', count: 0 }))`,
    'unexpectedReplyField: "count"',
  ],
  'a Set in a reply': [`node.on('read', () => ({ type: 'read_ok', messages: new Set([1]) }))`, 'Set<number>'],
  'an incomplete node.reply': [
    `node.on('read', (_, message) => node.reply(message, { type: 'read_ok' }))`,
    "'messages' is missing",
  ],
  'a misspelled field in send': [
    `node.send('n2', { type: 'broadcast', value: 1 })`,
    "'value' does not exist",
  ],
  'a wrong field in a declared message': [
    `node.send('n2', { type: 'gossip', values: ['a'] })`,
    "'string' is not assignable to type 'number'",
  ],
  'a misspelled field of an rpc result': [
    `node.rpc('n2', { type: 'gossip', values: [] }).then(({ add }) => add)`,
    "'add' does not exist",
  ],
} satisfies Record<string, [string, string]>

const wrap = (statement: string) => `import type { Body, Node } from 'gossip-workbench'
type Json = number | Json[] | { [key: string]: Json }
interface PeerMessages {
  gossip: { request: { values: number[] }; reply: { type: 'gossip_ok'; added: number } }
  nested: { reply: { type: 'nested_ok'; pairs: [string, number][]; json: Json } }
  broadcast: { request: { hops?: number } }
}
export default function (node: Node<'1.1', PeerMessages>) {
  ${statement}
}`

it("gives every stub and solution its own task's types", () => {
  for (const task of tasks)
    for (const file of [join(task.folder, 'stub.ts'), solutionFile(task)])
      expect(readFileSync(file, 'utf8'), file).toContain(`(node: Node<'${task.number}'`)
})

it('accepts every stub, every solution and correct uses of the types', async () => {
  const files = [
    ...tasks.map((task) => [`solution ${task.number}.ts`, readFileSync(solutionFile(task), 'utf8')]),
    ...Object.entries(accepted).map(([name, code]) => [`${name}.ts`, wrap(code)]),
  ]
  expect(await typeCheck(declarations, Object.fromEntries(files))).toBe('')
})

it('rejects wrong and missing fields', async () => {
  const cases = Object.entries(rejected)
  const files = cases.map(([name, [code]]) => [`${name}.ts`, wrap(code)])
  // An error's details are indented.
  const errors = (await typeCheck(declarations, Object.fromEntries(files))).split(/\n(?=\S)/)
  for (const [name, [, words]] of cases) {
    const errorsInFile = errors.filter((error) => error.startsWith(`${name}.ts(`))
    expect(errorsInFile, name).toEqual([expect.stringContaining(words)])
  }
})

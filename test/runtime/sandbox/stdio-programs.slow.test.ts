import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { builtInModuleNames } from '../../../lib/runtime/program/node-js-names.ts'
import { failedInit, protocolViolation } from '../../../lib/simulator/protocol/parse-line.ts'
import { getHandlerLabel } from '../../../lib/simulator/trace/event.ts'
import { createPlan, request } from '../../support/run.ts'
import { atLine } from './attacks.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

/** A Maelstrom-style flooding node. Each test defines `write` and passes input lines to `handle`. */
const flood = `let id
let neighbors
let nextMsgId = 0
const seen = new Set()
function send(dest, body) {
  write(JSON.stringify({ src: id, dest, body: { msg_id: nextMsgId++, ...body } }) + '\\n')
}
function forward(message, src) {
  for (const peer of neighbors) if (peer !== src) send(peer, { type: 'broadcast', message })
}
function handle(line) {
  const { src, body } = JSON.parse(line)
  const reply = (data) => send(src, { ...data, in_reply_to: body.msg_id })
  switch (body.type) {
    case 'init':
      id = body.node_id
      return reply({ type: 'init_ok' })
    case 'topology':
      neighbors = body.topology[id]
      return reply({ type: 'topology_ok' })
    case 'broadcast':
      if (!seen.has(body.message)) {
        seen.add(body.message)
        forward(body.message, src)
      }
      return reply({ type: 'broadcast_ok' })
    case 'read':
      return reply({ type: 'read_ok', messages: [...seen] })
  }
}
`
const defineWrite = 'const write = (text) => process.stdout.write(text)\n'

describe('a Maelstrom node passes unmodified', () => {
  it.each([
    [
      'with readline, in sloppy-mode CommonJS',
      'node.js',
      `#!/usr/bin/env node
const readline = require('readline')
const rl = readline.createInterface({ input: process.stdin, output: process.stdout, terminal: false })
function write(text) { console.log(text.trim()) }
${flood}
if (require.main === module) rl.on('line', (data) => { console.error('got', data); line = data; handle(line) })`,
    ],
    [
      'with a top-level for await',
      'node.mjs',
      `import { createInterface } from 'node:readline'
${defineWrite}${flood}
for await (const line of createInterface({ input: process.stdin })) handle(line)`,
    ],
    [
      'with Buffer chunks',
      'node.js',
      `const fs = require('node:fs')
const write = (text) => fs.writeSync(1, text)
${flood}
let rest = Buffer.alloc(0)
process.stdin.on('data', (chunk) => {
  rest = Buffer.concat([rest, chunk])
  for (let end = rest.indexOf('\\n'); end >= 0; end = rest.indexOf('\\n')) {
    handle(rest.subarray(0, end).toString())
    rest = rest.subarray(end + 1)
  }
})`,
    ],
    [
      'with "readable" events',
      'node.js',
      `${defineWrite}${flood}
process.stdin.setEncoding('utf8')
process.stdin.on('readable', () => {
  for (let text = process.stdin.read(); text !== null; text = process.stdin.read())
    for (const line of text.trim().split('\\n')) handle(line)
})`,
    ],
    [
      'as a TypeScript class with a delayed start',
      'node.ts',
      `import { EventEmitter, once } from 'events'
import * as readline from 'readline'
import { setTimeout as sleep } from 'timers/promises'
import { promisify } from 'util'
const write = (text: string): boolean => process.stdout.write(text, () => {})
${flood}
class Lines extends EventEmitter {
  constructor(private readonly input = readline.createInterface(process.stdin)) {
    super()
    this.input.on('line', (line: string) => void this.emit('message', line))
  }
}
async function main(): Promise<void> {
  await promisify(setTimeout)(20)
  const lines = new Lines()
  const [first] = await once(lines, 'message')
  await sleep(20)
  lines.on('message', handle)
  handle(first)
}
void main()`,
    ],
    [
      'with untyped bodies, null IDs and blank lines',
      'node.js',
      `const write = (text) => process.stdout.write(text)
${flood.replace(
  'const { src, body } = JSON.parse(line)',
  `const data = JSON.parse(line)
  const { src } = data
  const body = data.body.payload === undefined ? data.body : { type: 'broadcast', message: data.body.payload }
  if (body.type === 'broadcast_ok') return`,
)}
forward = (message, src) => {
  for (const dest of neighbors)
    if (dest !== src) process.stdout.write(JSON.stringify({ src: id, dest, body: { payload: message, msg_id: null, in_reply_to: null } }) + '\\n\\n')
}
send = ((send) => (dest, body) => body.in_reply_to === undefined && !dest.startsWith('c') ? undefined : send(dest, body))(send)
require('readline').createInterface({ input: process.stdin }).on('line', handle)`,
    ],
  ])('%s', async (_name, file, program) => {
    expect(await harness.findFailures(program, file, 'one-node', 'ring-of-6')).toEqual([])
  })

  it('as does an exported function that only mentions stdin', async () => {
    await harness.expectPass(`${harness.solution}\nconst note = 'no process.stdin here'\nvoid note\n`)
  })
})

describe('reports the error when a stdio program', () => {
  const buildNode = (
    snippet: string,
  ) => `require('readline').createInterface(process.stdin).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  ${snippet}
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id } }))
})`
  const violation = (pattern: RegExp, label = protocolViolation) => ({
    node: 'n1',
    while: label,
    error: expect.stringMatching(pattern),
  })

  it.each([
    [
      'prints text',
      buildNode("console.log('got', body.type)"),
      { ...violation(/got init/), ...atLine(3, 11), at: 0 },
    ],
    [
      'prints an object',
      buildNode('console.log({ src: dest })'),
      { ...violation(/\{ src: 'n1' \}.*JSON/), ...atLine(3, 11), at: 0 },
    ],
    [
      'omits dest',
      buildNode('console.log(JSON.stringify({ src: dest, body }))'),
      { ...violation(/"dest"/), ...atLine(3, 11) },
    ],
    [
      'forges src',
      buildNode("console.log(JSON.stringify({ src: 'n2', dest: src, body }))"),
      violation(/ "n1".* "n2"/),
    ],
    [
      'throws',
      buildNode('body.no.field'),
      { ...atLine(3, 11), at: 0, while: getHandlerLabel('init'), error: expect.stringContaining("'field'") },
    ],
    [
      'exits',
      buildNode("if (body.type === 'broadcast') process.exit(1)"),
      { ...violation(/process\.exit\(1\)/), ...atLine(3, 42) },
    ],
    [
      'stops reading',
      `const lines = require('readline').createInterface(process.stdin)\n${buildNode('lines.close()')}`,
      violation(/closed/),
    ],
    [
      'never replies to init',
      "process.stdin.on('data', () => {})",
      { ...violation(/"init_ok"/, failedInit), at: 10_000 },
    ],
    [
      'omits the trailing newline',
      buildNode('process.stdout.write("{}"); return'),
      violation(/\{\}.*newline/, failedInit),
    ],
    [
      'replies to init with the wrong type',
      buildNode(`body.type = 'no'`),
      { ...violation(/"no_ok"/, failedInit), ...atLine(4, 11) },
    ],
    [
      'reads stdin synchronously',
      "const lines = require('fs').readFileSync(0, 'utf8').split('\\n')",
      { ...atLine(1, 29), error: expect.stringMatching(/fs\.readFileSync.*readline/) },
    ],
    [
      'imports net',
      `const net = require('net')\n${buildNode('')}`,
      { ...atLine(1, 21), unresolvedImport: 'net' },
    ],
  ])('%s', async (_name, program, expected) => {
    expect((await harness.grade(program, 'node.js')).failure).toMatchObject(expected)
  })
})

async function collectLogs(program: string): Promise<string[]> {
  const [trace] = await harness.run(program, createPlan({ nodes: ['n1'], operations: [], until: 100 }))
  return getLogs(trace)
}

it('provides every listed built-in module', async () => {
  const modules = builtInModuleNames.map((name) => `require('node:${name}')`).join(', ')
  const program = `const all = [${modules}]\nconsole.error(JSON.stringify(all.map((value) => typeof value)))\nprocess.stdin.on('data', () => {})`
  const [log] = await collectLogs(program)
  expect(JSON.parse(log ?? '')).not.toContain('undefined')
})

it('keeps random values, clocks and hostnames per node and deterministic', async () => {
  const program = `const os = require('os')
const { randomUUID, randomBytes } = require('crypto')
const { performance } = require('perf_hooks')
${defineWrite}${flood}
require('readline').createInterface(process.stdin).on('line', handle)
setInterval(() => console.error(os.hostname(), process.pid, randomUUID(), randomBytes(4).toString('hex'), Date.now(), performance.now()), 1000).unref()`
  const plans = [1, 1, 2].map((seed) =>
    createPlan({ seed, operations: [request(100, 'n1', 'read', 'c1')], until: 2500 }),
  )
  const traces = await harness.run(program, ...plans)
  const logs = traces.map(getLogs)
  expect(logs[0]).toHaveLength(4)
  expect(new Set(logs[0]).size).toBe(4)
  expect(traces[1]).toEqual(traces[0])
  expect(logs[2]).not.toEqual(logs[0])
})

it('fills every byte of a typed array with random values', async () => {
  const program = `console.error(Math.max(...require('crypto').getRandomValues(new Uint32Array(8))))
process.stdin.on('data', () => {})`
  expect(Number((await collectLogs(program))[0])).toBeGreaterThan(2 ** 24)
})

it.each(['md5', 'sha1', 'sha256'])('computes the same %s digest as Node.js', async (name) => {
  const program = `const digest = require('crypto').createHash('${name}').update('a').update('ü').digest('base64')
console.error(digest, Buffer.from(digest, 'base64').toString('hex'))
process.stdin.on('data', () => {})`
  const digest = createHash(name).update('aü').digest()
  expect(await collectLogs(program)).toEqual([`${digest.toString('base64')} ${digest.toString('hex')}`])
})

it('preserves 64-bit integers', async () => {
  const line =
    '{"src":"n1","dest":"n1","body":{"type":"big","hash":1152921504606846977,"msg_id":1767225600000000001}}'
  const program = `${defineWrite}${flood}
require('readline').createInterface(process.stdin).on('line', (line) => line.includes('big') ? console.error(line) : handle(line))
setTimeout(() => console.log('${line}'), 5)`
  expect(await collectLogs(program)).toEqual([expect.stringContaining(line.slice(1))])
})

it('accepts null for an empty read, which is how Go encodes a nil slice', async () => {
  const program = `${defineWrite}${flood.replace('[...seen]', 'seen.size === 0 ? null : [...seen]')}
require('readline').createInterface(process.stdin).on('line', handle)`
  expect(await harness.findFailures(program, 'node.js', 'one-node')).toEqual([])
})

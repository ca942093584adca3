import { createHash } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { builtInModuleNames } from '../../../lib/runtime/sandbox/node-js/names.ts'
import { createPlan, request } from '../../support/run.ts'
import { Desk } from './desk.ts'

let desk: Desk

beforeAll(async () => {
  desk = await Desk.open()
})
afterAll(() => desk.close())

/** A flood, as Maelstrom's nodes are written: `handle` takes a line, and gives lines to `write`. */
const flood = `let id
let near
let last = 0
const seen = new Set()
function send(dest, body) {
  write(JSON.stringify({ src: id, dest, body: { msg_id: last++, ...body } }) + '\\n')
}
function tell(message, src) {
  for (const peer of near) if (peer !== src) send(peer, { type: 'broadcast', message })
}
function handle(line) {
  const { src, body } = JSON.parse(line)
  const reply = (given) => send(src, { ...given, in_reply_to: body.msg_id })
  switch (body.type) {
    case 'init':
      id = body.node_id
      return reply({ type: 'init_ok' })
    case 'topology':
      near = body.topology[id]
      return reply({ type: 'topology_ok' })
    case 'broadcast':
      if (!seen.has(body.message)) {
        seen.add(body.message)
        tell(body.message, src)
      }
      return reply({ type: 'broadcast_ok' })
    case 'read':
      return reply({ type: 'read_ok', messages: [...seen] })
  }
}
`
const printing = 'const write = (text) => process.stdout.write(text)\n'

describe('a node of Maelstrom’s that reads standard input passes unchanged', () => {
  it.each([
    [
      'by readline, as a CommonJS program with a variable that it never declared',
      'node.js',
      `#!/usr/bin/env node
const readline = require('readline')
const rl = readline.createInterface({ input: process.stdin, output: process.stdout, terminal: false })
function write(text) { console.log(text.trim()) }
${flood}
if (require.main === module) rl.on('line', (given) => { console.error('got', given); line = given; handle(line) })`,
    ],
    [
      'line by line outside of all functions',
      'node.mjs',
      `import { createInterface } from 'node:readline'
${printing}${flood}
for await (const line of createInterface({ input: process.stdin })) handle(line)`,
    ],
    [
      'in pieces, which are bytes',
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
      'when there is something to read, which it asks for itself',
      'node.js',
      `${printing}${flood}
process.stdin.setEncoding('utf8')
process.stdin.on('readable', () => {
  for (let text = process.stdin.read(); text !== null; text = process.stdin.read())
    for (const line of text.trim().split('\\n')) handle(line)
})`,
    ],
    [
      'as a class in TypeScript that starts a while later',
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
      'with all that the protocol allows between nodes',
      'node.js',
      `const write = (text) => process.stdout.write(text)
${flood.replace(
  'const { src, body } = JSON.parse(line)',
  `const given = JSON.parse(line)
  const { src } = given
  const body = given.body.news === undefined ? given.body : { type: 'broadcast', message: given.body.news }
  if (body.type === 'broadcast_ok') return`,
)}
tell = (message, src) => {
  for (const dest of near)
    if (dest !== src) process.stdout.write(JSON.stringify({ src: id, dest, body: { news: message, msg_id: null, in_reply_to: null } }) + '\\n\\n')
}
send = ((send) => (dest, body) => body.in_reply_to === undefined && !dest.startsWith('c') ? undefined : send(dest, body))(send)
require('readline').createInterface({ input: process.stdin }).on('line', handle)`,
    ],
  ])('%s', async (_how, file, program) => {
    expect(await desk.judge(program, file, 'one-node', 'ring-of-6')).toEqual([])
  })

  it('and a program that exports a function is one for node.on, whatever it says of stdin', async () => {
    const { report } = await desk.grade(`${desk.solution}\nconst note = 'no process.stdin here'\nvoid note\n`)
    expect([report.verdict, report.problem]).toEqual(['passed', ''])
  })
})

describe('a program that reads standard input and goes wrong is told so with its line', () => {
  const answering = (
    nasty: string,
  ) => `require('readline').createInterface(process.stdin).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  ${nasty}
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id } }))
})`
  const atOnce = 'That was at 0 ms of simulated time.'

  it.each([
    [
      'prints text',
      answering("console.log('got', body.type)"),
      `3:11: n1 wrote got init to standard output, which is reserved for messages (one JSON object per line). Write logs to standard error. ${atOnce}`,
    ],
    [
      'prints an object',
      answering('console.log({ src: dest })'),
      `3:11: n1 wrote { src: 'n1' } to standard output, which is not valid JSON. ${atOnce}`,
    ],
    [
      'forgets whom a message is for',
      answering('console.log(JSON.stringify({ src: dest, body }))'),
      /^node\.js:3:11: n1 wrote \{"src":"n1","body".* to standard output, but the message has no "dest"\./,
    ],
    [
      'sends under another name',
      answering("console.log(JSON.stringify({ src: 'n2', dest: src, body }))"),
      /to standard output, but "src" must be "n1", not "n2"\./,
    ],
    [
      'throws',
      answering('body.no.where'),
      '3:11: TypeError: Cannot read properties of undefined (reading \'where\'). It was thrown in the handler of "init" on n1 at 0 ms of simulated time and nothing caught it.',
    ],
    [
      'ends itself',
      answering("if (body.type === 'broadcast') process.exit(1)"),
      /^node\.js:3:42: n1 called process\.exit\(1\), and a node that ends answers nobody\./,
    ],
    [
      'stops reading',
      `const lines = require('readline').createInterface(process.stdin)\n${answering('lines.close()')}`,
      /^node\.js: n1 has closed its standard input, and there are more messages for it\./,
    ],
    [
      'never answers "init"',
      "process.stdin.on('data', () => {})",
      ': n1 did not reply to "init" with "init_ok" within 5 s. That was at 5000 ms of simulated time.',
    ],
    [
      'does not end its lines',
      answering('process.stdout.write("{}"); return'),
      /within 5 s\. It wrote \{\} and did not end the line\./,
    ],
    [
      'answers "init" with an error',
      answering(`body.type = 'no'`),
      /^node\.js:4:11: n1 answered "init" with \{"type":"no_ok"\} instead of "init_ok"\./,
    ],
    [
      'waits for the end of the input',
      "const lines = require('fs').readFileSync(0, 'utf8').split('\\n')",
      /^node\.js:1:29: Error: fs\.readFileSync would stand still until all input is there, and a node's messages never end\. Read them with process\.stdin\.on\('data', …\) or readline\./,
    ],
    [
      'wants a network',
      `const net = require('net')\n${answering('')}`,
      /^node\.js:1:21: "net" does not exist here\./,
    ],
  ])('%s', async (_what, program, problem) => {
    const { report } = await desk.grade(program, 'node.js')
    if (typeof problem === 'string') expect(report.problem).toBe(`node.js:${problem}`.replace('::', ':'))
    else expect(report.problem).toMatch(problem)
  })
})

it('every module of Node.js that may be imported is there', async () => {
  const modules = builtInModuleNames.map((name) => `require('node:${name}')`).join(', ')
  const program = `const all = [${modules}]\nconsole.error(JSON.stringify(all.map((one) => typeof one)))\nprocess.stdin.on('data', () => {})`
  const [trace] = await desk.run(program, createPlan({ nodes: ['n1'], until: 10 }))
  const [log] = trace?.events.flatMap((event) => (event.kind === 'log' ? [event.text] : [])) ?? []
  expect(JSON.parse(log ?? '')).not.toContain('undefined')
})

it('the same seed gives the same run, with dice, clocks and names that differ between nodes', async () => {
  const program = `const os = require('os')
const { randomUUID, randomBytes } = require('crypto')
const { performance } = require('perf_hooks')
${printing}${flood}
require('readline').createInterface(process.stdin).on('line', handle)
setInterval(() => console.error(os.hostname(), process.pid, randomUUID(), randomBytes(4).toString('hex'), Date.now(), performance.now()), 1000).unref()`
  const plans = [1, 1, 2].map((seed) =>
    createPlan({ seed, operations: [request(100, 'n1', 'read', 'c1')], until: 2500 }),
  )
  const traces = await desk.run(program, ...plans)
  const logs = traces.map(({ events }) =>
    events.flatMap((event) => (event.kind === 'log' ? [event.text] : [])),
  )
  expect(logs[0]).toHaveLength(4)
  expect(new Set(logs[0]).size).toBe(4)
  expect(traces[1]).toEqual(traces[0])
  expect(logs[2]).not.toEqual(logs[0])
})

async function logsOf(program: string): Promise<string[] | undefined> {
  const [trace] = await desk.run(program, createPlan({ nodes: ['n1'], operations: [], until: 100 }))
  return trace?.events.flatMap((event) => (event.kind === 'log' ? [event.text] : []))
}

it.each(['md5', 'sha1', 'sha256'])('%s gives the digest that Node.js does', async (name) => {
  const program = `const digest = require('crypto').createHash('${name}').update('a').update('ü').digest('base64')
console.error(digest, Buffer.from(digest, 'base64').toString('hex'))
process.stdin.on('data', () => {})`
  const digest = createHash(name).update('aü').digest()
  expect(await logsOf(program)).toEqual([`${digest.toString('base64')} ${digest.toString('hex')}`])
})

it('64-bit integers arrive as they were sent', async () => {
  const line =
    '{"src":"n1","dest":"n1","body":{"type":"big","hash":1152921504606846977,"msg_id":1767225600000000001}}'
  const program = `${printing}${flood}
require('readline').createInterface(process.stdin).on('line', (line) => line.includes('big') ? console.error(line) : handle(line))
setTimeout(() => console.log('${line}'), 5)`
  expect(await logsOf(program)).toEqual([line])
})

it('a read may answer null for an empty list, as Go does', async () => {
  const program = `${printing}${flood.replace('[...seen]', 'seen.size === 0 ? null : [...seen]')}
require('readline').createInterface(process.stdin).on('line', handle)`
  expect(await desk.judge(program, 'node.js', 'one-node')).toEqual([])
})

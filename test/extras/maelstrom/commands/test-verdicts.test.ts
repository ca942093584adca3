import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'

const baseNode = `let id
  const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
  require('readline').createInterface(process.stdin).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line)
    id = dest
    const reply = (fields) => send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields })
    if (body.type === 'init' || body.type === 'topology') reply()
    handlers[body.type]?.(body, reply)
  })`

function runTest(flags: string, program: string) {
  const cwd = createTempDir({ 'node.cjs': `${program}\n${baseNode}` })
  return runWorkbench(`test --bin node.cjs ${flags}`, { cwd })
}

async function getResults(flags: string, program: string) {
  const { stdout, code } = await runTest(`${flags} --json`, program)
  return { ...JSON.parse(stdout), code }
}

it.each([
  ['init', 'init: (_, reply) => reply(), echo: ({ echo }, reply) => reply({ echo })'],
  ['echo', 'echo: ({ echo }, reply) => { reply({ echo }); reply({ echo: 0 }) }'],
])('accepts a second reply to %s, with a warning', async (type, handlers) => {
  expect(await getResults('-w echo', `const handlers = { ${handlers} }`)).toMatchObject({
    valid: true,
    code: 0,
    warnings: [{ kind: 'duplicate-reply', type: `${type}_ok` }],
  })
})

it.each([
  ['type: "banana"', { kind: 'wrong-type', expected: 'echo_ok' }],
  ['extra: 1', { kind: 'extra-field', field: 'extra' }],
  ['msg_id: null', { kind: 'wrong-value', field: 'msg_id' }],
])('rejects a reply with %s', async (field, violation) => {
  const program = `const handlers = { echo: ({ echo }, reply) => reply({ echo, ${field} }) }`
  expect(await getResults('-w echo --node-count 1', program)).toMatchObject({
    valid: false,
    code: 1,
    reason: { reason: 'malformed-reply' },
    warnings: [{ kind: 'malformed-reply', violation }],
  })
})

it('accepts a reply with a 64-bit msg_id', async () => {
  const program = `const { log } = console
    console.log = (line) => log(line.replace('"big"', '9223372036854775001'))
    const handlers = { echo: ({ echo }, reply) => reply({ echo, msg_id: 'big' }) }`
  expect(await getResults('-w echo --node-count 1', program)).toMatchObject({ valid: true, warnings: [] })
})

it("explains a value that no client wrote, and says that Maelstrom doesn't check for it", async () => {
  const flags = '-w broadcast --node-count 1'
  const program = `const seen = [-1], handlers = {
    broadcast: ({ message }, reply) => { seen.push(message); reply() },
    read: (_, reply) => reply({ messages: seen }),
  }`
  expect(await getResults(flags, program)).toMatchObject({
    valid: false,
    reason: { reason: 'phantom-value' },
    stricterThanMaelstrom: ['phantoms'],
  })
  expect(collapseWhitespace((await runTest(flags, program)).stdout)).toMatch(/-1.*Maelstrom doesn't check/)
})

it('warns about nodes that reply to each other forever with in_reply_to 0', async () => {
  const program = `const ping = () => send(id === 'n0' ? 'n1' : 'n0', { type: 'ping', in_reply_to: 0 })
    const handlers = { ping, topology: ping, broadcast: (_, reply) => reply(), read: (_, reply) => reply({ messages: [] }) }`
  const results = await getResults('-w broadcast --node-count 2 --time-limit 1 --latency 20', program)
  expect(results.warnings).toMatchObject([{ kind: 'endless-traffic', type: 'ping' }])
})

it('explains a counter that applies each add twice', async () => {
  const program = `let value = 0
    const handlers = {
      add: ({ delta }, reply) => { value += 2 * delta; reply() },
      read: (_, reply) => reply({ value }),
    }`
  const results = await getResults('-w g-counter --node-count 1', program)
  expect(results).toMatchObject({ valid: false, reason: { reason: 'overcount' } })
})

const createKvCounter = (update: string) => `const waiting = []
  const kv = (body) => new Promise((resolve) => send('seq-kv', { ...body, key: 'sum', msg_id: waiting.push(resolve) }))
  const resume = (body) => waiting[body.in_reply_to - 1](body)
  async function add(delta) {
    const from = (await kv({ type: 'read' })).value ?? 0
    const { type } = await kv({ ${update} })
    return type !== 'error' ? from : add(delta)
  }
  const handlers = {
    read_ok: resume, cas_ok: resume, write_ok: resume, error: resume,
    add: ({ delta }, reply) => add(delta).then(() => reply()),
    read: (_, reply) => add(0).then((value) => reply({ value })),
  }`

it.each([
  [
    'takes a no-op cas as proof of a fresh read',
    "type: 'cas', from, to: from + delta, create_if_not_exists: true",
    'stale-read',
  ],
  ['reads and then writes', "type: 'write', value: from + delta", 'lost-update'],
])('catches a seq-kv counter that %s', async (_, update, reason) => {
  const results = await getResults(
    '-w g-counter --node-count 10 --rate 20 --time-limit 2 --test-count 5',
    createKvCounter(update),
  )
  expect(results).toMatchObject({ valid: false, reason: { reason } })
})

it('shows the two replies that have the same ID', async () => {
  const results = await getResults(
    '-w unique-ids --time-limit 2',
    'const handlers = { generate: (_, reply) => reply({ id: 1 }) }',
  )
  expect(results).toMatchObject({ valid: false, reason: { reason: 'duplicate-id', steps: { length: 2 } } })
})

it.each([
  [4900, [0]],
  [5100, []],
])('allows 5 s for a final read that takes %d ms', async (ms, finalReads) => {
  const program = `const handlers = { read: (_, reply) => setTimeout(() => reply({ value: 0 }), ${ms}) }`
  expect((await getResults('-w g-counter --node-count 1', program)).workload.finalReads).toEqual(finalReads)
})

// The expected values below come from Maelstrom's source.

it.each([
  [9900, true],
  [10_100, false],
])('allows 10 s for an init that takes %d ms', async (ms, valid) => {
  const program = `const { log } = console
    console.log = (line) => (line.includes('init_ok') ? setTimeout(log, ${ms}, line) : log(line))
    const handlers = { echo: ({ echo }, reply) => reply({ echo }) }`
  expect((await getResults('-w echo --node-count 1 --rate 100 --time-limit 1', program)).valid).toBe(valid)
})

it('gives every message an id that is unique in the cluster', async () => {
  const cwd = createTempDir({
    'node.cjs': `require('readline').createInterface(process.stdin).on('line', (line) => {
      const { id, src, dest, body } = JSON.parse(line)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, id } }))
    })`,
  })
  expect((await runWorkbench('test -w unique-ids --bin node.cjs', { cwd })).code).toBe(0)
})

it("words a store's errors as Maelstrom does", async () => {
  const program = `const handlers = {
    init() {
      send('lin-kv', { type: 'read', key: 1, msg_id: 1 })
      send('lin-kv', { type: 'write', key: 1, value: { a: [1, null], b: 2 }, msg_id: 2 })
      send('lin-kv', { type: 'cas', key: 1, from: 'x', to: 0, msg_id: 3 })
    },
    error: ({ text }) => console.error(text),
  }`
  const { stderr } = await runTest('-w echo --node-count 1 --rate 0 --log-stderr', program)
  expect(stderr).toBe('n0: key does not exist\nn0: current value {"a" [1 nil], "b" 2} is not "x"\n')
})

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type CommandResult, createTempDir, solutionPath, startWorkbench, waitForExit } from './workbench.ts'

type Message = { src: string; dest: string; body: { [field: string]: unknown } }

/** Runs a program as n1 of a two-node cluster, sends it `init` and then `bodies` from c1, and closes stdin. */
async function runNode(file: string, ...bodies: object[]): Promise<CommandResult & { lines: Message[] }> {
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const exited = waitForExit(child)
  const init = { type: 'init', node_id: 'n1', node_ids: ['n1', 'n2'] }
  const lines = [init, ...bodies].map((body, index) =>
    JSON.stringify({ id: index, src: 'c1', dest: 'n1', body: { ...body, msg_id: index } }),
  )
  child.stdin?.on('error', () => {}).end(`${lines.join('\n')}\n`)
  const { stdout, ...rest } = await exited
  const outputLines = stdout.split('\n').filter((line) => line !== '')
  return { ...rest, stdout, lines: outputLines.map((line) => JSON.parse(line)) }
}

const writeProgram = (source: string) => join(createTempDir({ 'mine.ts': source }), 'mine.ts')

it('speaks the Maelstrom protocol until stdin closes', async () => {
  const { lines, stderr, code } = await runNode(
    solutionPath('solution.ts'),
    { type: 'topology', topology: { n1: ['n2'], n2: ['n1'] } },
    { type: 'broadcast', message: 'ü' },
    { type: 'read' },
    { type: 'broadcast' },
    { type: 'unsupported' },
  )
  const reply = (in_reply_to: number, body: object) => ({
    src: 'n1',
    dest: 'c1',
    body: { ...body, in_reply_to },
  })
  expect(lines).toEqual([
    reply(0, { type: 'init_ok' }),
    reply(1, { type: 'topology_ok' }),
    { src: 'n1', dest: 'n2', body: { type: 'broadcast', message: 'ü' } },
    reply(2, { type: 'broadcast_ok' }),
    reply(3, { type: 'read_ok', messages: ['ü'] }),
    reply(4, { type: 'error', code: 12, text: expect.stringContaining('"message"') }),
    reply(5, { type: 'error', code: 10, text: expect.stringContaining('unsupported') }),
  ])
  expect([stderr, code]).toEqual(['', 0])
})

it('times out RPCs in real time and logs to stderr', async () => {
  const file = writeProgram(`export default function (node) {
  console.log('started', node.id)
  setInterval(() => {}, 1)
  node.rpc('n2', { type: 'hello' }, { timeoutMs: 5 }).catch(({ code }) => node.send('n2', { type: 'timed_out', code }))
}`)
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const exited = waitForExit(child)
  child.stdin?.write(
    `${JSON.stringify({ src: 'c1', dest: 'n1', body: { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1', 'n2'] } })}\n`,
  )
  child.stdout?.on('data', (text: string) => text.includes('timed_out') && child.stdin?.end())
  const { stdout, stderr, code } = await exited
  expect(stdout.split('\n').filter((line) => line.includes('n2'))).toEqual([
    '{"src":"n1","dest":"n2","body":{"type":"hello","msg_id":1}}',
    '{"src":"n1","dest":"n2","body":{"type":"timed_out","code":0}}',
  ])
  expect([stderr, code]).toEqual(['started n1\n', 0])
})

it.each([
  ['a handler', "node.on('topology', () => { null.x })", 'topology'],
  ['a timer', 'setTimeout(() => { null.x }, 1)\n  node.on("topology", () => {})', ''],
])('exits with the source location when %s throws', async (_, code, handlerName) => {
  const file = writeProgram(`export default function (node) {\n  ${code}\n}`)
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const exited = waitForExit(child)
  for (const body of [
    { type: 'init', node_id: 'n1', node_ids: ['n1'] },
    { type: 'topology', topology: {} },
  ])
    child.stdin
      ?.on('error', () => {})
      .write(`${JSON.stringify({ src: 'c1', dest: 'n1', body: { ...body, msg_id: 1 } })}\n`)
  const { stderr, code: exitCode } = await exited
  expect(stderr).toMatch(/^mine\.ts:2:\d+: TypeError: Cannot read properties of null \(reading 'x'\)/)
  expect(stderr).toContain(handlerName)
  expect(exitCode).toBe(1)
})

it.each([
  ['exports no function', 'export default 5', /^mine\.ts .*export/],
  ['does not build', 'export default (', /^mine\.ts:1:17: /],
  ['reads stdin directly', "process.stdin.on('data', () => {})", /`node \S+mine\.ts`/],
])('rejects a program that %s', async (_, text, expected) => {
  const { stderr, code } = await runNode(writeProgram(text))
  expect(stderr).toMatch(expected)
  expect(code).toBe(2)
})

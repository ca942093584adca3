import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import {
  type CommandResult,
  createTempDir,
  solutionPath,
  startWorkbench,
  waitForExit,
} from '../../../cli/workbench.ts'

/** Starts a program as n1 of a two-node cluster, and sends it `init` and then `bodies` from c1. */
function startNode(file: string, ...bodies: object[]): ChildProcess {
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const init = { type: 'init', node_id: 'n1', node_ids: ['n1', 'n2'] }
  const lines = [init, ...bodies].map((body, index) =>
    JSON.stringify({ id: index, src: 'c1', dest: 'n1', body: { ...body, msg_id: index } }),
  )
  child.stdin?.on('error', () => {}).write(`${lines.join('\n')}\n`)
  return child
}

/** Like `startNode`, but closes stdin and waits for the node to exit. */
function runNode(file: string, ...bodies: object[]): Promise<CommandResult> {
  const child = startNode(file, ...bodies)
  child.stdin?.end()
  return waitForExit(child)
}

const writeProgram = (source: string) => join(createTempDir({ 'mine.ts': source }), 'mine.ts')

it('speaks the Maelstrom protocol until stdin closes', async () => {
  const { stdout, stderr, code } = await runNode(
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
  const lines = stdout.trimEnd().split('\n')
  expect(lines.map((line) => JSON.parse(line))).toEqual([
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

it('reads a value that has a line separator', async () => {
  const { stdout } = await runNode(
    solutionPath('solution.ts'),
    { type: 'broadcast', message: 'a\u2028b' },
    { type: 'read' },
  )
  expect(stdout).toContain('"messages":["a\u2028b"]')
})

it('times out RPCs in real time and logs to stderr', async () => {
  const file = writeProgram(`export default function (node) {
  console.log('started', node.id)
  setInterval(() => {}, 1)
  node.rpc('n2', { type: 'hello' }, { timeoutMs: 5 }).catch(({ code }) => node.send('n2', { type: 'timed_out', code }))
}`)
  const child = startNode(file)
  const exited = waitForExit(child)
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
  const { stderr, code: exitCode } = await waitForExit(startNode(file, { type: 'topology', topology: {} }))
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

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type CommandResult, createTempDir, solutionPath, startWorkbench, waitForExit } from './workbench.ts'

type Line = { src: string; dest: string; body: { [field: string]: unknown } }

/** What a program says as node n1 of two to these bodies, which come from c1 after `init`, until its input ends. */
async function said(file: string, ...bodies: object[]): Promise<CommandResult & { lines: Line[] }> {
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const ended = waitForExit(child)
  const init = { type: 'init', node_id: 'n1', node_ids: ['n1', 'n2'] }
  const lines = [init, ...bodies].map((body, index) =>
    JSON.stringify({ id: index, src: 'c1', dest: 'n1', body: { ...body, msg_id: index } }),
  )
  child.stdin?.on('error', () => {}).end(`${lines.join('\n')}\n`)
  const { stdout, ...rest } = await ended
  const given = stdout.split('\n').filter((line) => line !== '')
  return { ...rest, stdout, lines: given.map((line) => JSON.parse(line)) }
}

function written(text: string): string {
  const file = join(createTempDir(), 'mine.ts')
  writeFileSync(file, text)
  return file
}

it('speaks the protocol of Maelstrom for a program, until its input ends', async () => {
  const { lines, stderr, code } = await said(
    solutionPath('solution.ts'),
    { type: 'topology', topology: { n1: ['n2'], n2: ['n1'] } },
    { type: 'broadcast', message: 'ü' },
    { type: 'read' },
    { type: 'broadcast' },
    { type: 'unheard-of' },
  )
  const answer = (in_reply_to: number, body: object) => ({
    src: 'n1',
    dest: 'c1',
    body: { ...body, in_reply_to },
  })
  expect(lines).toEqual([
    answer(0, { type: 'init_ok' }),
    answer(1, { type: 'topology_ok' }),
    { src: 'n1', dest: 'n2', body: { type: 'broadcast', message: 'ü' } },
    answer(2, { type: 'broadcast_ok' }),
    answer(3, { type: 'read_ok', messages: ['ü'] }),
    answer(4, {
      type: 'error',
      code: 12,
      text: 'broadcast needs the field "message" (a number or a string)',
    }),
    answer(5, { type: 'error', code: 10, text: 'n1 has no handler for "unheard-of"' }),
  ])
  expect([stderr, code]).toEqual(['', 0])
})

it('sends requests, waits in real time, and logs to standard error', async () => {
  const file = written(`export default function (node) {
  console.log('begins', node.id)
  setInterval(() => {}, 1)
  node.rpc('n2', { type: 'hello' }, { timeoutMs: 5 }).catch(({ code }) => node.send('n2', { type: 'late', code }))
}`)
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const ended = waitForExit(child)
  child.stdin?.write(
    `${JSON.stringify({ src: 'c1', dest: 'n1', body: { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1', 'n2'] } })}\n`,
  )
  child.stdout?.on('data', (text: string) => text.includes('late') && child.stdin?.end())
  const { stdout, stderr, code } = await ended
  expect(stdout.split('\n').filter((line) => line.includes('n2'))).toEqual([
    '{"src":"n1","dest":"n2","body":{"type":"hello","msg_id":1}}',
    '{"src":"n1","dest":"n2","body":{"type":"late","code":0}}',
  ])
  expect([stderr, code]).toEqual(['begins n1\n', 0])
})

it.each([
  ['a handler', "node.on('topology', () => { null.x })", 'in the handler of "topology"'],
  ['a timer', 'setTimeout(() => { null.x }, 1)\n  node.on("topology", () => {})', ''],
])('ends with a sentence that names the line when %s throws', async (_where, code, during) => {
  const file = written(`export default function (node) {\n  ${code}\n}`)
  const child = startWorkbench(['node', '1.1', '--file', file], { stdio: 'pipe' })
  const ended = waitForExit(child)
  for (const body of [
    { type: 'init', node_id: 'n1', node_ids: ['n1'] },
    { type: 'topology', topology: {} },
  ])
    child.stdin
      ?.on('error', () => {})
      .write(`${JSON.stringify({ src: 'c1', dest: 'n1', body: { ...body, msg_id: 1 } })}\n`)
  const { stderr, code: exitCode } = await ended
  expect(stderr).toMatch(/^mine\.ts:2:\d+: TypeError: Cannot read properties of null \(reading 'x'\)/)
  expect(stderr).toContain(`${during}. The node has ended.\n`)
  expect(exitCode).toBe(1)
})

it.each([
  ['exports no function', 'export default 5', /^mine\.ts must export a function by default/],
  ['does not build', 'export default (', /^mine\.ts:1:17: /],
  [
    'reads standard input by itself',
    "process.stdin.on('data', () => {})",
    /is a node of Maelstrom already: run it with `node /,
  ],
])('refuses a program that %s', async (_what, text, sentence) => {
  const { stderr, code } = await said(written(text))
  expect(stderr).toMatch(sentence)
  expect(code).toBe(2)
})

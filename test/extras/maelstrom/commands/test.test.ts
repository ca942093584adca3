import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir, solutionPath } from '../../../cli/workbench.ts'

const broadcastArgs = ['test', '-w', 'broadcast', '--bin', solutionPath('solution.ts'), '--rate', '20']

it("prints the results under Maelstrom's names", async () => {
  const { stdout, code } = await runWorkbench(broadcastArgs)
  expect(collapseWhitespace(stdout)).toMatch(
    /Everything looks good.* lost-count 0 .* stable-latencies .* msgs-per-op/,
  )
  expect(code).toBe(0)
})

it('injects a partition even in a short test, and explains the lost value', async () => {
  const faults = ['--nemesis', 'partition', '--topology', 'line']
  const { stdout, code } = await runWorkbench([...broadcastArgs, ...faults])
  expect(collapseWhitespace(stdout)).toMatch(/last read.*\(partitioned\)/)
  expect(code).toBe(1)
})

it('enforces --availability', async () => {
  const cwd = createTempDir({
    'node.js': `export default (node) => node.on('generate', () =>
      node.id === 'n1' ? { type: 'error', code: 11, text: 'unavailable' } : { type: 'generate_ok', id: Math.random() })`,
  })
  const testWithAvailability = (availability: string) =>
    runWorkbench(['test', '-w', 'unique-ids', '--bin', 'node.js', '--availability', availability], { cwd })
  expect((await testWithAvailability('0.7')).code).toBe(0)
  expect((await testWithAvailability('total')).code).toBe(1)
})

it('builds TypeScript for --real, and runs it as a process', async () => {
  const cwd = createTempDir({ 'node.ts': 'const code: number = 7\nprocess.exit(code)' })
  const { stdout } = await runWorkbench('test -w echo --bin node.ts --real --node-count 1', { cwd })
  expect(collapseWhitespace(stdout)).toMatch(/real time.* n0 .*code 7/)
})

const testCounter = (program: string, ...flags: string[]) =>
  runWorkbench(['test', '-w', 'g-counter', '--bin', 'node.js', '--rate', '20', ...flags], {
    cwd: createTempDir({ 'node.js': program }),
  })

it('fails a node that rejects every write, and shows its error and log', async () => {
  const { stdout, stderr, code } = await testCounter(
    `export default (node) => {
      node.on('read', () => ({ type: 'read_ok', value: 0 }))
      node.on('add', () => { node.log('rejecting'); throw node.error(11, 'try later') })
    }`,
    '--log-stderr',
  )
  expect(collapseWhitespace(stdout)).toMatch(/error 11.*try later/)
  expect(stderr).toContain('n1: rejecting\n')
  expect(code).toBe(1)
})

const buildCounter = (beforeRead: string) => `let id, sum = 0
    const waiting = []
    const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }))
    const kv = (body) => new Promise((resolve) => send('seq-kv', { ...body, msg_id: waiting.push(resolve) - 1 }))
    require('readline').createInterface(process.stdin).on('line', async (line) => {
      const { src, dest, body } = JSON.parse(line)
      id = dest
      if (src === 'seq-kv') return waiting[body.in_reply_to](body)
      const read = async () => (await kv({ type: 'read', key: 'sum' })).value ?? 0
      while (body.type === 'add') {
        const from = await read()
        const { type } = await kv({ type: 'cas', key: 'sum', from, to: from + body.delta, create_if_not_exists: true })
        if (type === 'cas_ok') break
      }
      if (body.type === 'read') { ${beforeRead}; sum = await read() }
      send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, value: body.type === 'read' ? sum : undefined })
    })`

it('seq-kv gives stale reads, unless a node writes first', async () => {
  const stale = await testCounter(buildCounter(''))
  expect(stale.code).toBe(1)
  expect(collapseWhitespace(stale.stdout)).toContain('"sum" from seq-kv')
  expect(
    (await testCounter(buildCounter("await kv({ type: 'write', key: id, value: waiting.length })"))).code,
  ).toBe(0)
})

it('catches a race between a read and a write even with no latency', async () => {
  const safe = buildCounter('').replaceAll('seq-kv', 'lin-kv')
  const racy = safe
    .replace("'cas', key: 'sum', from, to:", "'write', key: 'sum', value:")
    .replace('cas_ok', 'write_ok')
  expect((await testCounter(safe, '--rate', '100')).code).toBe(0)
  expect(JSON.parse((await testCounter(racy, '--rate', '100', '--json')).stdout).valid).toBe(false)
})

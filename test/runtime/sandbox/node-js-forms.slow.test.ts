import { spawnSync } from 'node:child_process'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { explainUnsupportedEnd } from '../../../lib/runtime/program/unsupported.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { isWindows } from '../../support/platform.ts'
import { createPlan, request } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'
import { agreeing, prelude, rejected } from './node-js-forms.ts'

const harness = await setUpHarness()
const plan = createPlan({ nodes: ['n1'], operations: [], until: 4000 })
const toFunction = (code: string) => `async () => { ${/\breturn /.test(code) ? '' : 'return '}${code}\n}`

/** Follows whatever a call writes to stderr with its result. Messages differ between versions, so an error has only its name. */
const toScript = (calls: string[]) => `${prelude}
const describe = (_, value) => typeof value === 'bigint' ? value + 'n' : value === undefined ? 'undefined' : value
void (async () => {
  for (const call of [${calls.map(toFunction)}]) {
    const result = await call().then((value) => ({ value }), (error) => ({ error: error.name }))
    fs.writeSync(2, ' => ' + escape(JSON.stringify(result, describe)) + ' <=\\n')
  }
})()`

function runInNode(script: string): string {
  const cwd = createTempDir({ 'script.cjs': script })
  // A child's pipe is a socket, which can't be opened as /dev/stderr.
  const stderr = openSync(join(cwd, 'stderr'), 'a')
  spawnSync(process.execPath, ['--no-warnings', 'script.cjs'], { cwd, stdio: ['ignore', 'ignore', stderr] })
  closeSync(stderr)
  return readFileSync(join(cwd, 'stderr'), 'utf8')
}

it.skipIf(isWindows).each(Object.entries(agreeing))('%s agrees with Node.js', async (_name, calls) => {
  const script = toScript(calls)
  const [trace] = await harness.run(`${script}\nprocess.stdin.resume()`, plan)
  expect(trace?.end).toMatchObject({ kind: 'finished' })
  // A line that ends in "// logs" prints a warning, whose wording is our own.
  const split = (text: string) =>
    unescape(text)
      .split(' <=\n')
      .map((output, at) => (calls[at]?.endsWith('// logs') ? output.replace(/^.* => /s, '') : output))
  const [actual, expected] = [split(`${getLogs(trace).join('\n')}\n`), split(runInNode(script))]
  expect(expected).toHaveLength(calls.length + 1)
  const results = calls.map((call, at) => ({ call, sandbox: actual[at], node: expected[at] }))
  expect(results.filter(({ sandbox, node }) => sandbox !== node)).toEqual([])
})

it('rejects the other forms by name, even if the program catches the error', async () => {
  const program = `${prelude}
    process.stdin.resume()
    ;[${rejected.map(([code]) => toFunction(code))}][os.hostname().slice(1) - 1]().catch(() => {})`
  const traces = await harness.run(program, ...rejected.map((_, at) => ({ ...plan, nodes: [`n${at + 1}`] })))
  expect(traces.map(({ end }) => explainUnsupportedEnd(end)?.message.split(" isn't")[0])).toEqual(
    rejected.map(([, feature]) => expect.stringContaining(feature)),
  )
})

it.each([
  ['unhandledRejection', "setTimeout(() => { throw new RangeError('own') })", 'RangeError: own'],
  ['uncaughtException', 'setTimeout(() => process.exit(1))', 'process.exit(1)'],
  ['uncaughtException', "console.log('hello')", 'hello'],
  ['uncaughtException', '', 'init'],
])("still fails a program whose %s listener wouldn't help: %s", async (event, code, error) => {
  const program = `process.stdin.resume(); process.on('${event}', () => {}); ${code}`
  const [trace] = await harness.run(program, {
    ...plan,
    operations: [request(100, 'n1', 'read', 'c1')],
    until: 20_000,
  })
  expect(trace?.end).toMatchObject({ error: expect.stringContaining(error) })
})

it.each([
  ['uncaughtException', 'setTimeout(() => missing)'],
  ['unhandledRejection', 'setTimeout(async () => missing)'],
])('names the error that an %s listener gets, and fails the program if that exits', async (event, code) => {
  const run = async (listener: string) => {
    const [trace] = await harness.run(
      `process.stdin.resume(); process.on('${event}', ${listener}); ${code}`,
      plan,
    )
    expect(trace?.end).toMatchObject({
      error: expect.stringContaining('ReferenceError: missing is not defined'),
    })
    return trace && explainUnsupportedEnd(trace.end)?.message
  }
  expect(await run('(error) => { console.error(error && error.stack); process.exit(1) }')).toBeUndefined()
  expect(await run('(error) => { throw error }')).toBeUndefined()
  expect(await run('(error) => { if (error.isFatal) process.exit(1) }')).toMatch(
    /^ReferenceError.*process\.on/,
  )
})

it('gives a second readline interface the messages after init, each as one line', async () => {
  const program = `const open = () => require('readline').createInterface(process.stdin), first = open()
    first.once('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }))
      first.close()
      open().on('line', (line) => console.error(escape(JSON.parse(line).body.echo)))
    })`
  const operations = [{ ...request(100, 'n1', 'echo', 'c1'), body: { type: 'echo', echo: 'a\u2028b' } }]
  const [trace] = await harness.run(program, { ...plan, operations })
  expect(getLogs(trace)).toContain('a%u2028b')
})

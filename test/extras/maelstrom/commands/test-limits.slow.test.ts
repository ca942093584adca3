import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { expect, it } from 'vitest'
import { expectUsageError, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, solutionPath, spawnWorkbench } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'

/** An echo node that runs `beforeReply` for each request. */
const createEchoNode = (beforeReply: string) => `
require('readline').createInterface(process.stdin).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  const send = (to, body) => require('fs').writeSync(1, JSON.stringify({ src: dest, dest: to, body }) + '\\n')
  if (body.type === 'echo') { ${beforeReply} }
  if (src[0] === 'c') send(src, { type: body.type + '_ok', echo: body.echo, in_reply_to: body.msg_id })
})`

const testEcho = 'test -w echo --bin node.cjs --node-count 2 --json'.split(' ')

it('passes the environment to a node in `test`, but not in `grade` or `class`', async () => {
  const program = createEchoNode("throw new Error('saw ' + process.env.SECRET)")
  const cwd = createTempDir({ 'node.cjs': program, 'in/ada/0.1.js': program })
  const options = { cwd, env: { SECRET: 'hunter2' } }
  const [tested, graded] = await Promise.all([
    spawnWorkbench(testEcho, options),
    spawnWorkbench(['grade', '0.1', '--file', 'node.cjs', '--json'], options),
    spawnWorkbench(['class', 'in', '--task', '0.1', '--report', 'out'], options),
  ])
  expect(JSON.parse(tested.stdout).fatalError).toContain('saw hunter2')
  expect(graded.stdout).toContain('saw undefined')
  const reports = readTree(join(cwd, 'out')).join()
  expect(reports).toContain('saw undefined')
  expect(reports).not.toContain('hunter2')
})

it.each([
  ['the same message', "for (let i = 0; ; i++) send('n1', { type: 'retry', msg_id: i })"],
  ['a counter', "for (let i = 0; ; i++) send('n1', { type: 'retry', attempt: i })"],
])('stops a loop that sends %s', async (_, loop) => {
  const { stdout } = await runWorkbench(testEcho, {
    cwd: createTempDir({ 'node.cjs': createEchoNode(loop) }),
  })
  expect(JSON.parse(stdout)).toMatchObject({
    valid: 'unknown',
    reason: { reason: 'send-loop', steps: Array(3).fill({ link: { from: 'n0', to: 'n1' } }) },
  })
})

it('rejects a test that is too large before it starts', async () => {
  const flags = ['--rate', '10000', '--time-limit', '3600']
  await expectUsageError(
    ['test', '-w', 'broadcast', '--bin', solutionPath('solution.ts'), ...flags],
    'test-too-large',
  )
})

it.skipIf(process.platform === 'win32')(
  'turns Ctrl-C during synchronous work into exit code 130',
  async () => {
    const contents = `import { listenForInterrupts, runInterruptible } from '../../../../lib/cli/process/interruption.ts'
    runInterruptible(listenForInterrupts(process).signal, () => {
      process.kill(process.pid, 'SIGINT')
      for (const end = Date.now() + 10_000; Date.now() < end; );
      process.exit(0)
    }).catch((error) => process.exit(error.exitCode))`
    const stdin = { contents, resolveDir: import.meta.dirname }
    const [script] = buildSync({ stdin, bundle: true, platform: 'node', write: false }).outputFiles
    expect(await once(spawn(process.execPath, ['-e', script?.text ?? '']), 'exit')).toEqual([130, null])
  },
)

it.each([
  ["{ trace: 'x' }", [], false, []],
  ['{ id: null }', [], false, []],
  ['{ id: 7 }', [], true, []],
  ["{ src: 'n9' }", [], false, []],
  ["{ src: 'n0' }", [], false, ['src']],
  ["{ src: 'n0' }", ['--real'], false, ['src']],
  ["to !== 'c0' && { src: 'n0' }", ['--real'], false, ['src']],
])(
  'checks a message with the top-level fields %s %j',
  async (fields, flags, valid, stricterThanMaelstrom) => {
    const program = createEchoNode('').replace('dest: to, body', `$&, ...(${fields})`)
    const { stdout } = await runWorkbench([...testEcho, ...flags], {
      cwd: createTempDir({ 'node.cjs': program }),
    })
    expect(JSON.parse(stdout)).toMatchObject({ valid, stricterThanMaelstrom })
  },
)

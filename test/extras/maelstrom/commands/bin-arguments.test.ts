import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'

const cwd = createTempDir({
  'echo.cjs': `if (!process.execArgv.includes('--no-warnings')) process.exit(1)
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }))
    })`,
})
const test = 'test -w echo --node-count 1 --time-limit 1 --json'

it.concurrent.each(['--bin node -- --no-warnings echo.cjs', '--bin -- node --no-warnings echo.cjs'])(
  'test passes the flag in %s to the program',
  async (bin) => {
    const { ops, workload } = JSON.parse((await runWorkbench(`${test} ${bin}`, { cwd })).stdout)
    expect(ops.ok).toBeGreaterThan(0)
    expect(workload.errors).toEqual([])
  },
)

const corrected = '--bin node -- --no-warnings echo.cjs'

it.each([
  [`${test} --bin node --no-warnings echo.cjs`, `${test} ${corrected}`],
  ['test --bin node --no-warnings echo.cjs -w echo --seed=3', `test -w echo --seed=3 ${corrected}`],
  ['test --bin=node --no-warnings -wecho -- echo.cjs', `test -wecho ${corrected}`],
  ['test --bin node -w echo echo.cjs', 'test -w echo --bin node echo.cjs'],
  ['grade 0.1 --bin node --no-warnings echo.cjs --no-color', `grade 0.1 --no-color ${corrected}`],
  [['grade', '0.1', '--bin', 'node --no-warnings echo.cjs', '--json'], `grade 0.1 --json ${corrected}`],
  [['test', '--bin', 'node echo.cjs', '-w', 'echo'], 'test -w echo --bin node echo.cjs'],
  ['test --no-warnings --bin node echo.cjs', undefined],
  ['fuzz 1.1 --bin node', undefined],
])('corrects %j', async (args, expected) => {
  const { code, stderr } = await runWorkbench(args, { cwd })
  expect([code, /^ {2}npx workbench (.*)/m.exec(stderr)?.[1]]).toEqual([2, expected])
})

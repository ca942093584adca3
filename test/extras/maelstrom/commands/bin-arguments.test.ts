import { expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'

const echo = `require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line)
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }))
    })`
const cwd = createTempDir({
  'echo.cjs': `if (!process.execArgv.includes('--no-warnings')) process.exit(1); ${echo}`,
  'ECHO.TS': `const unused: number = 1; ${echo}`,
  'main.GO': 'package main',
  'view.jsx': '#!/usr/bin/env node\n',
})
const test = 'test -w echo --node-count 1 --time-limit 1 --json'

it.concurrent.each(['--bin node -- --no-warnings echo.cjs', '--bin -- node --no-warnings echo.cjs'])(
  'test passes the flag in %s to the program',
  async (bin) => {
    const { stdout, stderr } = await runWorkbench(`${test} ${bin}`, { cwd })
    const { ops, workload } = JSON.parse(stdout)
    expect(stderr).toContain('without the sandbox')
    expect(ops.ok).toBeGreaterThan(0)
    expect(workload.errors).toEqual([])
  },
)

it('runs a source file in real time whatever the case of its extension', async () => {
  const { stdout } = await runWorkbench(`${test} --real --bin ECHO.TS`, { cwd })
  expect(JSON.parse(stdout).ops.ok).toBeGreaterThan(0)
})

it.each([
  [`${test} --real --bin main.GO`, 'lowercase'],
  [`${test} --bin node --no-warnings echo.cjs`, 'flags go after --'],
  ['grade 0.1 --bin node --no-warnings echo.cjs --no-color', 'flags go after --'],
  [`${test} --bin echo.cjs foo`, 'add --real'],
  [`${test} --bin node echo.cjs -- --fast`, 'add --real'],
  [`${test} --bin view.jsx`, 'add --real'],
  ['test 0.1 --bin echo.cjs', 'add --real'],
  ['test --bin node -w echo echo.cjs', 'arguments go right after its name'],
  [
    ['grade', '0.1', '--bin', 'node --no-warnings echo.cjs', '--json'],
    '--bin node -- --no-warnings echo.cjs',
  ],
  [['test', '--bin', 'node echo.cjs', '-w', 'echo'], '--bin node echo.cjs'],
])('says how to correct %j', async (args, advice) => {
  const { code, stderr } = await runWorkbench(args, { cwd })
  expect(code).toBe(2)
  expect(stderr).toContain(advice)
})

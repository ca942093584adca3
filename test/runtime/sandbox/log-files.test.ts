import { expect, it } from 'vitest'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

const harness = await setUpHarness()

async function runNode(code: string) {
  const { observe: _, ...plan } = createPlan({ nodes: ['n1'], contract: {} })
  const program = `import fs from 'node:fs'
    process.stdin.on('data', () => {})
    ${code}`
  return (await harness.run(program, plan))[0]
}

it.each([
  [
    `fs.appendFileSync('a.log', 'one\\ntwo\\n'); fs.appendFileSync('a.log', 'three')`,
    ['one', 'two', 'three'],
  ],
  [
    `const out = fs.createWriteStream('a.log'); out.write('o'); out.write('ne\\n'); out.end('two')`,
    ['one', 'two'],
  ],
  [
    `const a = fs.openSync('a', 'w'), b = fs.openSync('b', 'w')
     fs.writeSync(a, 'tw'); fs.writeSync(b, 'one\\n'); fs.writeSync(a, 'o'); fs.closeSync(a)`,
    ['one', 'two'],
  ],
  [`fs.appendFileSync('/dev/null', 'one\\n')`, []],
])('logs the lines of %s', async (code, lines) => {
  expect(getLogs(await runNode(code))).toEqual(lines)
})

it.each([
  [`fs.appendFileSync('a.log', 'x\\n'.repeat(1000))`, undefined],
  [`fs.appendFileSync('a.log', 'x\\n'.repeat(200_000))`, 'run'],
  [`for (let i = 0; i < 1000; i++) console.error(i)`, undefined],
  [`for (let i = 0; i < 1001; i++) console.error(i)`, 'node'],
])('records a cut only if a line was discarded: %s', async (code, scope) => {
  const trace = await runNode(code)
  expect([trace?.end.kind, getLogs(trace).length, trace?.logCut?.scope]).toEqual(['finished', 1000, scope])
})

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createTempDir, startWorkbench, waitForExit } from '../../../cli/workbench.ts'

const echo = (value: string) =>
  `export default (node) => node.on('echo', ({ echo }) => ({ type: 'echo_ok', echo: ${value} }))`

it('gives a blank instead of a 0 to a program that needs something that the sandbox lacks', async () => {
  const cwd = createTempDir({
    'in/ada/0.1.ts': echo('[...new Set([echo]).union(new Set())][0]'),
    'in/ben/0.1.ts': echo('Temporal.Now && echo'),
    'in/cai/0.1.ts': echo('eval("echo")'),
    'in/dev/0.1.ts': echo('new Set().unoin(echo)'),
  })
  await waitForExit(
    startWorkbench(['class', 'in', '--task', '0.1', '--report', 'out'], { cwd, stdio: 'pipe' }),
  )
  const [, ...rows] = readFileSync(join(cwd, 'out/gradebook.csv'), 'utf8').trim().split('\n')
  expect(rows.map((row) => row.split(',')[3])).toEqual(['1', '', '', '0'])
})

import { expect, it } from 'vitest'
import { createTempDir, spawnWorkbench, startWorkbench, waitForExit } from './workbench.ts'

const hostile = 'x\n::stop::\r::stop::\n \u200b::stop:: ##[stop] \u001b[2J\u001b]0;title\u0007\u009b2J'
const file = `${hostile}.js`
const cwd = createTempDir({
  [file]: `export default (node) => node.on('echo', () => {
    console.log(${JSON.stringify(hostile)})
    throw new Error(${JSON.stringify(hostile + ' ::stop::'.repeat(20))})
  })`,
  'echo.js': `export default (node) => node.on('echo', ({ echo }) => {
    console.log(echo)
    return { type: 'echo_ok', echo }
  })`,
})
const unsafe = /^[\s\u200b]*::stop|##\[|[^\P{Cc}\n]/mu
const grade = ['grade', '0.1', '--file', file]

it.each([
  ['text', grade, /stop/],
  ['JUnit', [...grade, '--reporter', 'junit'], /<failure/],
  ['annotations', [...grade, '--reporter', 'github'], /^::error file=.*,title=.*::.*stop/m],
  ['logs', ['test', '-w', 'echo', '--bin', file, '--log-stderr'], /^n\d: x/m],
  ['errors', ['grade', '0.1', '--file', `missing${file}`], /missing/],
])('escapes workflow commands and control characters in %s', async (_, args, expected) => {
  const { stdout, stderr } = await spawnWorkbench(args, { cwd })
  expect(stdout + stderr).toMatch(expected)
  expect(stdout + stderr).not.toMatch(unsafe)
})

it('escapes JSON without changing its data', async () => {
  const { stdout } = await spawnWorkbench([...grade, '--json'], { cwd })
  expect(stdout).not.toMatch(unsafe)
  expect(JSON.parse(stdout).reports[0].file).toContain(file)
})

it('escapes the logs of `workbench node`, but not its messages', async () => {
  const child = startWorkbench(['node', '0.1', '--file', 'echo.js'], { cwd, stdio: 'pipe' })
  const bodies = [
    { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1'] },
    { type: 'echo', msg_id: 2, echo: hostile },
  ]
  child.stdin?.end(bodies.map((body) => `${JSON.stringify({ src: 'c1', dest: 'n1', body })}\n`).join(''))
  const { stdout, stderr } = await waitForExit(child)
  expect(stdout).toContain(JSON.stringify(hostile))
  expect(stderr).toContain('stop')
  expect(stderr).not.toMatch(unsafe)
})

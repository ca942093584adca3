import { expect, it } from 'vitest'
import { workbench } from './in-process.ts'
import { newFolder, program, words } from './workbench.ts'

const flood = ['test', '-w', 'broadcast', '--bin', program('solution.ts'), '--rate', '20']

it("prints the results under Maelstrom's names", async () => {
  const { stdout, code } = await workbench(flood)
  expect(words(stdout)).toMatch(/Everything looks good.* lost-count 0 .* stable-latencies .* msgs-per-op/)
  expect(code).toBe(0)
})

it('has a partition even in a short test, and says where a lost value stopped', async () => {
  const { stdout, code } = await workbench([...flood, '--nemesis', 'partition', '--topology', 'line'])
  expect(words(stdout)).toMatch(/missing from the last read of n\d.* the partition "cut-\d+" dropped it/)
  expect(code).toBe(1)
})

it('holds a program to --availability', async () => {
  const cwd = newFolder({
    'some.js': `export default (node) => node.on('echo', ({ echo }) =>
      node.id === 'n0' ? { type: 'error', code: 11, text: 'not here' } : { type: 'echo_ok', echo })`,
  })
  const tested = (share: string) =>
    workbench(['test', '-w', 'echo', '--bin', 'some.js', '--availability', share], { cwd })
  expect((await tested('0.7')).code).toBe(0)
  expect(await tested('total')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('requests succeeded'),
  })
})

it('builds TypeScript for --real, and runs it as a process', async () => {
  const cwd = newFolder({ 'node.ts': 'const code: number = 7\nprocess.exit(code)' })
  const { stdout } = await workbench(
    ['test', '-w', 'echo', '--bin', 'node.ts', '--real', '--node-count', '1'],
    { cwd },
  )
  expect(words(stdout)).toMatch(/in real time.* n0 ended with exit code 7.* 0 ms of the run\./)
})

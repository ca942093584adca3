import { expect, it } from 'vitest'
import { expectSuccess, expectUsageError, runWorkbench } from './in-process.ts'
import { createTempDir } from './workbench.ts'

it("ends with the run's rounds and the calculator's, and picks no task", async () => {
  const { code, stdout, stderr } = await runWorkbench('table --nodes 2 --loss 20%')
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  // The only peer is still uninformed after r rounds with probability 0.2^r.
  expect(stdout).toMatch(/^.1 +[12]\/2 +1\.8 /m)
  expect(stdout).toMatch(/(\d+) +2\/2 .*took \1 round.*80\.00% .* 1 round, and 99\.20% within 3\.\n$/s)
})

it("is 2.2's table, and depends on the seed", async () => {
  const readRows = async (command: string) => (await expectSuccess(command)).split('\n').slice(1)
  const rows = await readRows('table 2.2')
  expect(await readRows('table --nodes 25 --fanout 3')).toEqual(rows)
  expect(await readRows('table 2.2 --seed 2')).not.toEqual(rows)
})

it.each([
  ['--nodes 1001', 'invalid-number', 'from 2 to 1000'],
  ['--nodes 5 --fanout 5', 'invalid-number', 'from 1 to 4'],
  ['--loss 100%', 'invalid-number', 'from 0 to 0.5'],
  ['1.1 --nodes 5', 'no-table', 'Omit the task or --nodes'],
  ['2.2 --file a.js', 'no-table', 'Omit --file'],
] as const)('rejects %s', async (args, code, advice) => {
  const cwd = createTempDir({ 'a.js': 'export default () => {}' })
  expect(await expectUsageError(`table ${args}`, code, cwd)).toContain(advice)
})

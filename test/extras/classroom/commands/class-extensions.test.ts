import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { createTempDir } from '../../../cli/workbench.ts'
import { gradeEcho, passing } from './class-fixtures.ts'

it('recognizes an extension in any letter case', async () => {
  const cwd = createTempDir({
    'in/go/0.1.GO': 'package main\nfunc main() {}',
    'in/pasted/0.1.MD': passing,
    'MAP.CSV': 'mapped,0.1,../other.Ts',
    'other.Ts': passing,
  })
  writeFileSync(join(cwd, 'in/zipped.ZIP'), zipSync({ '0.1.TS': strToU8(passing) }))
  const { verdicts, notes } = await gradeEcho(cwd, '--map', 'MAP.CSV')
  expect(verdicts).toMatchObject({ go: 'refused', mapped: 'passed', pasted: 'refused', zipped: 'passed' })
  expect(notes).toMatchObject({
    go: expect.stringContaining('lowercase .go'),
    pasted: expect.stringContaining("wasn't graded, and may be the program"),
  })
})

it('names the limits if a file is too large', async () => {
  const { notes } = await gradeEcho(createTempDir({ 'in/ada/0.1.ts': passing.padEnd(4 * 2 ** 20 + 1) }))
  expect(notes).toMatchObject({
    ada: expect.stringContaining('4 MB for a file, 64 MB in total, 10,000 files'),
  })
})

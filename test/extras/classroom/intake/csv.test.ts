import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCsv } from '../../../../lib/extras/classroom/intake/csv.ts'
import { createTempDir } from '../../../cli/workbench.ts'

it('reads UTF-16, and rejects it without a byte order mark', () => {
  const file = join(createTempDir({}), 'names.csv')
  writeFileSync(file, '\uFEFFzoë,1.1', 'utf16le')
  expect(readCsv(file)).toEqual([{ number: 1, cells: ['zoë', '1.1'] }])
  writeFileSync(file, 'zoë,1.1', 'utf16le')
  expect(() => readCsv(file)).toThrow("isn't UTF-8 text")
})

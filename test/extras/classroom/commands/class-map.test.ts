import { expect, it } from 'vitest'
import { createTempDir } from '../../../cli/workbench.ts'
import { failing, gradeEcho, passing } from './class-fixtures.ts'

it('matches a mapped name whose accents and spaces are encoded differently', async () => {
  const name = 'Zoe\u0308 Ray'
  const cwd = createTempDir({
    [`in/${name}/0.1.ts`]: failing,
    'fixed.ts': passing,
    'map.csv': 'Zo\u00eb\u00a0Ray,0.1,../fixed.ts',
  })
  const { rows } = await gradeEcho(cwd, '--map', 'map.csv')
  expect(rows).toMatchObject([{ verdict: 'passed' }])
})

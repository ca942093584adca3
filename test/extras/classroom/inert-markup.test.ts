import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { isInertMarkup } from '../../../lib/extras/classroom/worker-protocol.ts'

// If a report uses an element that `class` doesn't accept, an honest learner gets no grade.
it("accepts every element of a report's components", () => {
  const folder = join(findPackageRoot(), 'lib/extras/web')
  const elements = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.tsx') && !file.startsWith('class'))
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').match(/(?<=\W<)[a-z]\w*/g) ?? [])
  expect(elements).toContain('table')
  // A script is accepted only with the JSON type.
  expect([...new Set(elements)].filter((name) => !isInertMarkup(`<${name}>`))).toEqual(['script'])
})

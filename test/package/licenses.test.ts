import { expect, it } from 'vitest'
import { readDoc } from './docs.ts'

it('every bundled package has a permissive license', () => {
  const text = readDoc('dist/THIRD-PARTY-LICENSES.txt')
  const licenses = [...text.matchAll(/^\S+ \d+\.\d+\.\d+\S* \((.+)\)$/gm)].map(([, license]) => license)
  const permissive = ['0BSD', 'Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'ISC', 'MIT']
  expect(licenses).not.toEqual([])
  expect(licenses.filter((license) => !permissive.includes(license ?? ''))).toEqual([])
})

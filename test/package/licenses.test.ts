import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { expect, it } from 'vitest'
import { repository } from './npm.ts'

it('every bundled package has a permissive license', async () => {
  const text = await readFile(path.join(repository, 'dist', 'THIRD-PARTY-LICENSES.txt'), 'utf8')
  const licenses = [...text.matchAll(/^\S+ \d+\.\d+\.\d+\S* \((.+)\)$/gm)].map(([, license]) => license)
  const permissive = ['0BSD', 'Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'ISC', 'MIT']
  expect(licenses).not.toEqual([])
  expect(licenses.filter((license) => !permissive.includes(license ?? ''))).toEqual([])
})

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import stubHashes from '../../../exercises/stub-hashes.json'
import { allTasks } from '../../../lib/course/track/load.ts'
import { hashStub } from '../../../lib/course/track/stubs.ts'
import { extractZip } from '../../../lib/grading/class/extract-zip.ts'
import { pageFile } from '../../../lib/grading/class/report-folder.ts'
import { readRoster } from '../../../lib/grading/class/roster.ts'
import { createTempDir, track } from '../../cli/workbench.ts'

it('gives every learner a distinct, portable page name', () => {
  const collidingName = pageFile('Ada').replace('.html', '')
  const names = ['ada', 'Ada', 'ADA', 'a/da', '../ada', 'index', '.ada', 'Ада', 'con?', collidingName]
  const files = names.map(pageFile)
  expect(new Set([...files, 'index.html']).size).toBe(names.length + 1)
  expect(files.filter((file) => !/^[a-z0-9][a-z0-9.-]*$/.test(file))).toEqual([])
  expect(files[0]).toBe('ada.html')
})

it('lists the hash of every current stub in stub-hashes.json', () => {
  // If this fails, append the new hashes. Keep the old ones, which identify stubs from earlier releases.
  const hashes = allTasks(track).map(({ folder }) => hashStub(readFileSync(join(folder, 'stub.ts'), 'utf8')))
  expect(hashes.filter((hash) => !stubHashes.includes(hash))).toEqual([])
})

it.each([
  ['the number of files', { totalBytes: 1e6, files: 5 }],
  ['the size', { totalBytes: 4 * 4096, files: 100 }],
])("counts a zip's folders toward the limit on %s", async (_, limits) => {
  const [archive, folder] = [join(createTempDir(), 'ada.zip'), createTempDir()]
  const empty = new Uint8Array()
  writeFileSync(archive, zipSync({ 'a/b/c/1.ts': empty, 'a/b/c/2.ts': empty, 'd/e/3.ts': empty }))
  const skipped = await extractZip(archive, folder, { fileBytes: 100, ...limits })
  expect(skipped).toEqual([{ path: 'd/e/3.ts', reason: 'too-large' }])
  expect(readdirSync(folder)).toEqual(['a'])
})

it.each([
  ['a display name, in a folder', 'Ada_12_assignsubmission_file_x_99_assignsubmission_file_/0.1.ts'],
  ['a display name, in a flat export', 'Ada_12_assignsubmission_file_x_99_assignsubmission_file_0.1.ts'],
  ['a file name', 'Eve_99_assignsubmission_file_Ada_12_assignsubmission_file_0.1.ts'],
  ['a display name with an ID in parentheses', 'Ada (12)_1_assignsubmission_file_/0.1.ts'],
])("doesn't let a Moodle learner pose as another with %s", async (_, path) => {
  const own = 'Ada_12_assignsubmission_file_/main.ts'
  const folder = createTempDir({ [own]: '', 'Ada_13_assignsubmission_file_/main.ts': '', [path]: '' })
  const { learners } = await readRoster(folder, join(folder, 'out'), createTempDir())
  expect(learners).toHaveLength(3)
  expect(learners.find(({ name }) => name === 'Ada (12)')?.files).toMatchObject([{ path: own }])
})

import { readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { extractZip } from '../../../lib/extras/classroom/intake/extract-zip.ts'
import { readRoster } from '../../../lib/extras/classroom/intake/roster.ts'
import { pageFile } from '../../../lib/extras/classroom/report-folder.ts'
import { createTempDir } from '../../cli/workbench.ts'

it('gives every learner a distinct, portable page name', () => {
  const collidingName = pageFile('Ada').replace('.html', '')
  const names = ['ada', 'Ada', 'ADA', 'a/da', '../ada', 'index', '.ada', 'Ада', 'con?', collidingName]
  const files = names.map(pageFile)
  expect(new Set([...files, 'index.html']).size).toBe(names.length + 1)
  expect(files.filter((file) => !/^[a-z0-9][a-z0-9.-]*$/.test(file))).toEqual([])
  expect(files[0]).toBe('ada.html')
})

it.each([
  ['the number of files', { totalBytes: 1e6, files: 5 }],
  ['the size', { totalBytes: 4 * 4096, files: 100 }],
])("counts a zip's folders toward the limit on %s", async (_, limits) => {
  const [archive, folder] = [join(createTempDir(), 'ada.zip'), createTempDir()]
  const empty = new Uint8Array()
  writeFileSync(archive, zipSync({ 'a/b/c/1.ts': empty, 'a/b/c/2.ts': empty, 'd/e/3.ts': empty }))
  const skipped = await extractZip(archive, folder, {
    fileBytes: 100,
    archiveBytes: 9999,
    entries: 3,
    headerBytes: 100,
    ...limits,
  })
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
  const { learners } = readRoster(folder, join(folder, 'out'))
  expect(learners).toHaveLength(3)
  expect(learners.find(({ name }) => name === 'Ada (12)')?.uploads).toMatchObject([{ path: dirname(own) }])
})

it.each([{ entries: 3 }, { headerBytes: 3 }, { archiveBytes: 250 }])(
  "shares the limit %o between a learner's zips",
  async (limit) => {
    const archive = join(createTempDir(), 'ada.zip')
    writeFileSync(archive, zipSync({ a: new Uint8Array(), b: new Uint8Array() }))
    const budget = {
      fileBytes: 99,
      totalBytes: 99,
      files: 99,
      archiveBytes: 999,
      entries: 99,
      headerBytes: 99,
      ...limit,
    }
    expect(await extractZip(archive, createTempDir(), budget)).toEqual([])
    expect(await extractZip(archive, createTempDir(), budget)).toBeUndefined()
  },
)

it('rejects an entry that can be neither written nor inflated, without an unhandled error', async () => {
  const name = 'a\0é.ts'
  const bytes = Buffer.from(zipSync({ [name]: new Uint8Array(50) }))
  bytes[bytes.indexOf(name) + Buffer.byteLength(name)] = 0xff
  const archive = join(createTempDir(), 'ada.zip')
  writeFileSync(archive, bytes)
  const budget = { fileBytes: 99, totalBytes: 99, files: 99, archiveBytes: 999, entries: 99, headerBytes: 99 }
  expect(await extractZip(archive, createTempDir(), budget)).toBeUndefined()
})

it.each([
  ['Canvas', 'ada_1_9_a.ts', (id: number) => `eve_3_${id}_x_${id}_assignsubmission_file_a.ts`, '3'],
  [
    'Moodle',
    'Ada_1_assignsubmission_file_a.ts',
    (id: number) => `Eve_3_assignsubmission_file_x_${id}_assignsubmission_file_a.ts`,
    undefined,
  ],
])("doesn't let file names turn a %s learner into several", (_, honest, toName, id) => {
  const folder = createTempDir({ [honest]: '', [toName(7)]: '', [toName(8)]: '' })
  expect(readRoster(folder, join(folder, 'out')).learners.map(({ account }) => account?.id)).toEqual([
    '1',
    id,
  ])
})

it('rejects a zip64 offset that is too large for a file read, without an unhandled error', async () => {
  const locator = `504b0607${'00'.repeat(4)}${'7f'.repeat(8)}01000000`
  const end = `504b0506${'00'.repeat(4)}${'ff'.repeat(12)}0000`
  const archive = join(createTempDir(), 'ada.zip')
  writeFileSync(archive, Buffer.from(locator + end, 'hex'))
  const budget = { fileBytes: 99, totalBytes: 99, files: 99, archiveBytes: 999, entries: 99, headerBytes: 99 }
  expect(await extractZip(archive, createTempDir(), budget)).toBeUndefined()
})

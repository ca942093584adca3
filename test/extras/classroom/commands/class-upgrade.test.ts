import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { upgradeReportFile } from '../../../../lib/extras/classroom/upgrade-report.ts'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { readTree } from '../../../support/read-tree.ts'
import { listAttemptFiles, passing, readCsv } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

/*
 * Each release wrote its folders with these commands. Ada passes 0.1, and Bob fails 0.1 and 1.1.
 * The pages are left out, because every run rewrites them from the attempts.
 *
 *   class hw1-submissions --task 0.1 1.1 --seed 7 --points 0.1=10 --report report
 *   class hw1-submissions --task 0.1 --seed 7 --points 0.1=10 --shard 1/1 --report shard
 */
const stored = join(import.meta.dirname, '../../../stored/class')

function copyRelease(release: string, files: Record<string, string> = {}): string {
  const cwd = createTempDir(files)
  cpSync(join(stored, release), cwd, { recursive: true })
  return cwd
}

async function runClass(cwd: string, args: string) {
  expect(await runWorkbench(`class ${args}`, { cwd })).toMatchObject({ code: 0 })
}

const readText = (...path: string[]) => readFileSync(join(...path), 'utf8')
const readJson = (...path: string[]) => JSON.parse(readText(...path))
/** Leaves out the gradebook's columns after the total, whose headings have changed. */
const readTable = (...path: string[]) =>
  readCsv(...path).map((row) =>
    Object.fromEntries(Object.entries(row).filter(([heading]) => !/^(Late|Workbench)/.test(heading))),
  )
const tables = ['gradebook.csv', 'grades.csv', 'attempts.csv']

/** The upgrade converts the cells in the player's history, which class-upgrade.slow.test.ts reads in a browser. */
const omitHistoryCells = (html: string) =>
  html.replace(/(?<=<script type="application\/json">)[^<]+/g, (json) => {
    const { history, ...run } = JSON.parse(json)
    return JSON.stringify([run, history?.rows.map(({ caption }: { caption: string }) => caption)])
  })

/** Asserts that the learners' pages in `report` have each section that `original` saved, but not the seed. */
function expectSections(report: string, original: string, count: number) {
  const graded = listAttemptFiles(original)
    .map((file) => readJson(file).attempt)
    .filter(({ outcome }) => outcome.kind === 'graded')
  expect(graded).toHaveLength(count)
  for (const { learner, outcome } of graded) {
    const page = readText(report, `${learner.slice('name:'.length)}.html`).replace('"failure":[],', '')
    expect(page).not.toMatch(/seed 7|-s7\d{3}|workbench replay/)
    const parts = outcome.section
      .replace('"failure":[],', '')
      .split(/, seed \d+|<p class="aside">Replay.*?<\/p>/)
    expect(omitHistoryCells(page)).toContain(omitHistoryCells(parts.join('')))
  }
}

describe.each(['1.0.0', '3.2.2', '3.2.3'])('a report from %s', (release) => {
  const original = join(stored, release, 'report')

  it('takes a new week, and keeps every grade, attempt, page and seed', async () => {
    const cwd = copyRelease(release, { 'week2/hw1-ada/1.2.ts': passing })
    const report = join(cwd, 'report')
    await runClass(cwd, 'week2 --task 1.2 --report report')
    const [ada, bob] = readTable(original, 'gradebook.csv')
    // Bob is absent from the new week, so he has no total.
    expect(readTable(report, 'gradebook.csv')).toMatchObject([ada, { ...bob, 'Final Points': '' }])
    for (const table of ['grades.csv', 'attempts.csv'])
      expect(readTable(report, table).filter(({ task }) => task !== '1.2')).toEqual(
        readTable(original, table),
      )
    expect(readTable(report, 'attempts.csv').filter(({ task }) => task === '1.2')).toMatchObject([
      { learner: 'ada', folder: 'week2', seed: expect.not.stringMatching(/^[17]$/), counts: 'yes' },
    ])
    expect(readTree(join(report, 'graded'))).toEqual(
      expect.arrayContaining(readTree(join(original, 'graded'))),
    )
    expectSections(report, original, 3)
    expect(readJson(report, 'class.json').tasks.slice(0, 2)).toEqual(readJson(original, 'class.json').tasks)
  })

  it("takes its own release's shard", async () => {
    const cwd = copyRelease(release)
    await runClass(cwd, 'merge shard --report report')
    for (const table of tables) expect(readTable(cwd, 'report', table)).toEqual(readTable(original, table))
    expectSections(join(cwd, 'report'), original, 3)
    expect(readTree(join(cwd, 'shard'))).toEqual(readTree(join(stored, release, 'shard')))
  })

  it('has a shard that merges into a new report, with whole attempts', async () => {
    const cwd = copyRelease(release)
    await runClass(cwd, 'merge shard --report all')
    const readAttempts = (folder: string) =>
      listAttemptFiles(join(cwd, folder)).map((file) => ({ name: basename(file), ...readJson(file).attempt }))
    const before = readAttempts('shard').map(({ sectionFormat: _, outcome, ...attempt }) => ({
      ...attempt,
      outcome: { ...outcome, section: expect.any(String) },
    }))
    expect(readAttempts('all')).toMatchObject(before)
    expect(readTable(cwd, 'all/gradebook.csv').map((row) => row['Final Points'])).toEqual(['10', '0'])
    expectSections(join(cwd, 'all'), join(cwd, 'shard'), 2)
  })
})

/*
 * In week1, Ada passes and Bob fails. A wrong row of the map gives Ada's file to Di. Only Cy is in week2, without a
 * program. Before the last command was repeated, Bob got a typed 7.5 and a comment.
 *
 *   class week1 --task 0.1 --seed 7 --points 0.1=10 --map map.csv --report report
 *   class week2 --task 1.1 --report report
 */
describe('a report from 4.0.0', () => {
  const week3 = { 'week3/ada/.keep': '' }
  const readGradebook = (cwd: string) =>
    readTable(cwd, 'report/gradebook.csv').map((row) => Object.values(row).join())
  function editGradebook(cwd: string, from: string | RegExp, to: string) {
    const file = join(cwd, 'report/gradebook.csv')
    writeFileSync(file, readText(file).replace(from, to))
  }
  const upgraded = ['ada,,,10,,0,,', 'bob,,,7.5,,,,Good start', 'cy,,,,0,,,', 'di,,,10,,,,']

  it.each(['with', 'without'])(
    "takes a new week %s its stamps, keeps every grade, and drops an absent learner's 0",
    async (stamps) => {
      const cwd = copyRelease('4.0.0', week3)
      if (stamps === 'without') editGradebook(cwd, /,[^,\n]*$/gm, '')
      await runClass(cwd, 'week3 --task 1.2 --report report')
      expect(readGradebook(cwd)).toEqual(upgraded)
      expect(readCsv(cwd, 'report/canvas-0.1.csv').map(({ Student }) => Student)).toEqual([
        'ada',
        'bob',
        'di',
      ])
    },
  )

  it('keeps a 0 that is typed for an absent learner after the upgrade', async () => {
    const cwd = copyRelease('4.0.0', week3)
    await runClass(cwd, 'week3 --task 1.2 --report report')
    editGradebook(cwd, 'cy,,,,', 'cy,,,0,')
    await runClass(cwd, 'week3 --task 1.2 --report report')
    expect(readGradebook(cwd)).toEqual(upgraded.with(2, 'cy,,,0,0,,,'))
  })

  it('withdraws the attempt of a corrected --map row', async () => {
    const cwd = copyRelease('4.0.0', { 'week1/ada/0.1.ts': passing, 'map.csv': 'ada,0.1,ada/0.1.ts' })
    await runClass(cwd, 'week1 --task 0.1 --map map.csv --report report')
    expect(readCsv(cwd, 'report/canvas-0.1.csv').map(({ Student }) => Student)).toEqual(['ada', 'bob'])
  })
})

it('still recognizes the files that 4.0.0 wrote for Moodle', () => {
  const saved = { format: 'gossip-workbench-class/4', entries: [], worksheets: [{ checksum: 'a1' }, {}] }
  expect(upgradeReportFile(saved, 'class.json')).toMatchObject({ checksums: ['a1'] })
})

it('keeps the practice-seed pass that 1.0.0 counted over a failure from another folder', async () => {
  // 1.0.0 graded one program from `in` with the default seed, and from `late` with seed 7.
  const cwd = copyRelease('1.0.0', { 'late/bob/0.1.ts': '' })
  await runClass(cwd, 'late --task 0.1 --seed 7 --report two-seeds')
  for (const table of tables)
    expect(readTable(cwd, 'two-seeds', table)).toEqual(
      expect.arrayContaining(readTable(stored, '1.0.0/two-seeds', table)),
    )
})

it('drops a reason that reports no longer have, and keeps the others', () => {
  const file = readJson(listAttemptFiles(join(stored, '3.2.3/report'), 'bob')[0] as string)
  file.attempt.outcome.report.rows = [{ role: 'had', reason: 'as-written' }, { reason: 'tombstone' }]
  const expected = [{ role: 'had' }, { reason: 'tombstone' }]
  expect(upgradeReportFile(file, '')).toHaveProperty('attempt.outcome.report.rows', expected)
})

describe('a newer format', () => {
  const findManifest = (folder: string) => join(folder, 'class.json')
  const findAttempt = (folder: string) => listAttemptFiles(folder, 'bob')[0] as string
  const week = 'class week2 --task 0.1 --seed 7 --report report'
  const merge = 'class merge shard --report report'

  it.each([
    { name: 'the manifest', folder: 'report', find: findManifest, args: week },
    { name: 'an attempt', folder: 'report', find: findAttempt, args: week },
    { name: 'the manifest of a merged report', folder: 'report', find: findManifest, args: merge },
    { name: 'an attempt of a merged report', folder: 'report', find: findAttempt, args: merge },
    { name: 'the manifest of a shard', folder: 'shard', find: findManifest, args: merge },
    { name: 'an attempt of a shard', folder: 'shard', find: findAttempt, args: merge },
  ])('in $name is rejected, and nothing changes', async ({ folder, find, args }) => {
    const cwd = copyRelease('3.2.3', { 'week2/ada/0.1.ts': passing })
    const file = find(join(cwd, folder))
    writeFileSync(file, JSON.stringify({ format: 'gossip-workbench-class/10' }))
    const readAll = () => ({ names: readdirSync(cwd, { recursive: true }), files: readTree(cwd) })
    const before = readAll()
    const { code, stderr } = await runWorkbench(args, { cwd })
    expect(code).toBe(2)
    expect(stderr).toContain(`${basename(file)}: a newer release of the workbench wrote it`)
    expect(readAll()).toEqual(before)
  })
})

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { beforeAll, describe, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'
import { failing, passing, readCsv } from './class-fixtures.ts'

const echo = '0.1 Echo What You Are Sent'
const options = '--task 0.1 --seed 7 --points 0.1=10'

/** Ada passes, Bob's grade is blank, and Zoë fails. In `late`, Bob fails and Zoë passes. */
const template = createTempDir({
  'week1/ada/0.1.ts': passing,
  'week1/bob/0.1.py': 'print()',
  'week1/zoë/0.1.ts': failing,
  'late/bob/0.1.ts': failing,
  'late/zoë/0.1.ts': passing,
})

beforeAll(() => runWorkbench(`class week1 ${options} --report out`, { cwd: template }))

function openClass(source = template, report = 'out') {
  const cwd = createTempDir()
  cpSync(source, cwd, { recursive: true })
  const file = join(cwd, report, 'gradebook.csv')
  const read = () => readCsv(file)
  return {
    cwd,
    file,
    read,
    grades: () => read().map((row) => row[echo]),
    run: (folder = 'week1') => runWorkbench(`class ${folder} ${options} --report ${report}`, { cwd }),
    /** `edits` are by the row's index. */
    type(edits: Record<number, Record<string, string>>, rows = read()) {
      const edited = rows.map((row, index) => ({ ...row, ...edits[index] }))
      writeFileSync(file, papaparse.unparse(edited, { columns: [...new Set(edited.flatMap(Object.keys))] }))
    },
  }
}

describe('a typed grade', () => {
  it('counts, is shown as set by hand, and outlives a later attempt that disagrees', async () => {
    const { cwd, file, read, grades, run, type } = openClass()
    type({ 1: { [echo]: '7.5' } })
    const { stdout } = await run('late')
    expect(collapseWhitespace(stdout)).toContain(
      'bob, 0.1: 7.5 points, but a later attempt in late earns 0 points',
    )
    expect(read().map((row) => row['Final Points'])).toEqual(['10', '7.5', '10'])
    expect(readFileSync(join(cwd, 'out/bob.html'), 'utf8')).toContain('task 0.1 by hand: 7.5 points')
    expect(readFileSync(join(cwd, 'out/index.html'), 'utf8')).toContain('Grades set by hand')
    rmSync(file)
    await run()
    expect(grades()).toEqual(['10', '7.5', '10'])
  })

  it('is read from a file that a European spreadsheet sorted and saved', async () => {
    const { file, read, grades, run } = openClass()
    const rows = read().map((row) => ({
      ...row,
      [echo]: { ada: '10,00', bob: '2,5' }[row.Student ?? ''] ?? 'ex',
    }))
    writeFileSync(file, `${papaparse.unparse(rows.reverse(), { delimiter: ';' })}\r\n;;;;\r\n`, 'latin1')
    const { stdout } = await run()
    expect(grades()).toEqual(['10', '2.5', 'EX'])
    expect(stdout).not.toContain('ada, 0.1')
  })

  it("isn't confused with our own earlier grade, in a copy that was open during a run", async () => {
    const { read, grades, run, type } = openClass()
    const stale = read()
    await run('late')
    type({ 1: { [echo]: '3' } }, stale)
    await run()
    expect(grades()).toEqual(['10', '3', '10'])
    type({ 2: { [echo]: '0' } })
    await run()
    expect(grades()).toEqual(['10', '3', '0'])
  })

  it('gives way to our grade once the teacher clears it, but a cleared grade of ours stays blank', async () => {
    const { grades, run, type } = openClass()
    type({ 0: { [echo]: '4' }, 2: { [echo]: '' } })
    await run()
    type({ 0: { [echo]: '' } })
    await run()
    expect(grades()).toEqual(['10', '', ''])
  })

  it('is neither kept nor dropped in silence, if an open copy goes back to our grade', async () => {
    const { read, grades, run, type } = openClass()
    const open = read()
    type({ 0: { [echo]: '3' }, 2: { [echo]: '5' } }, open)
    await run()
    type({ 0: { [echo]: '3' } }, open)
    expect(await run()).toMatchObject({ code: 2, stderr: expect.stringContaining('"0" in cell D4') })
    type({ 0: { [echo]: '3' } }, open.slice(0, 2))
    await run()
    expect(grades()).toEqual(['3', '', '5'])
  })

  it('is found in a row that lost its last column and its accent', async () => {
    const { file, grades, run } = openClass()
    writeFileSync(file, `Student,${echo}\nzoë,4\n`, 'latin1')
    await run()
    expect(grades()).toEqual(['10', '', '4'])
  })

  it("keeps the teacher's IDs and comments too", async () => {
    const { read, run, type } = openClass()
    const stale = read()
    type({ 1: { ID: '42', Comment: 'Python; ask him' } })
    await run('late')
    type({}, stale)
    await run()
    expect(read()[1]).toMatchObject({ ID: '42', Comment: 'Python; ask him' })
  })

  it('survives class merge, from a shard and from the merged report', async () => {
    const shard = openClass(template, 'shard')
    const { cwd } = shard
    await runWorkbench(`class week1 ${options} --shard 1/1 --report shard`, { cwd })
    shard.type({ 1: { [echo]: '5' }, 2: { [echo]: '1' } })
    const file = join(cwd, 'out/gradebook.csv')
    writeFileSync(file, readFileSync(file, 'utf8').replace('zoë,,,0', 'zoë,,,2'))
    const { stderr } = await runWorkbench('class merge shard --report out', { cwd })
    expect(readCsv(file).map((row) => row[echo])).toEqual(['10', '5', '2'])
    expect(stderr).toContain('For zoë, 0.1, you typed "2" in the merged gradebook and "1" in a shard')
  })

  it.for(['1.0.0', '3.2.3'])('is found in a gradebook from %s', async (release) => {
    const { cwd, read, run, type } = openClass(
      join(import.meta.dirname, '../../../stored/class', release),
      'report',
    )
    cpSync(join(template, 'late/zoë'), join(cwd, 'late/bob'), { recursive: true })
    const broadcast = '1.1 Implement Basic Broadcast to All Nodes'
    type({ 1: { [broadcast]: '0.5' } })
    await run('late')
    expect(read().map((row) => [row[echo], row[broadcast], row.Late])).toEqual([
      ['10', '0', undefined],
      ['10', '0.5', undefined],
    ])
  })
})

it.for([
  ['D3', { [echo]: 'B+' }],
  ['D3', { [echo]: '1,000' }],
  ['D3', { [echo]: '-1' }],
  ['E3', { 'Final Points': '8' }],
  ['A3', { Student: 'ada' }],
  ['A3', { Student: 'Robert' }],
  ['H3', { Comment: 'tr\uFFFDs bien' }],
  ['H3', { '': 'a note' }],
] as const)('keeps the file, and names cell %s, after the edit %o', async ([cell, edit]) => {
  const { file, run, type } = openClass()
  type({ 1: edit })
  const before = readFileSync(file, 'utf8')
  expect(await run('late')).toMatchObject({ code: 2, stderr: expect.stringContaining(`in cell ${cell} of`) })
  expect(readFileSync(file, 'utf8')).toBe(before)
})

it("has only the columns that Canvas's importer takes, after a byte order mark for Excel", () => {
  const [header = ''] = readFileSync(join(template, 'out/gradebook.csv'), 'utf8').split('\n')
  const [student, id, section, ...others] = header.split(',')
  expect([student, id, section]).toEqual(['\uFEFFStudent', 'ID', 'Section'])
  // Canvas's lib/gradebook_importer.rb skips a heading that contains one of these, and takes any other for an assignment.
  expect(others.filter((name) => !/(Current|Final) (Score|Points|Grade)/.test(name))).toEqual([echo])
})

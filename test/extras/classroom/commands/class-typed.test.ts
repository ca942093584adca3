import { chmodSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { beforeAll, describe, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { collapseWhitespace, createTempDir } from '../../../cli/workbench.ts'
import { isWindows } from '../../../support/platform.ts'
import { readTree } from '../../../support/read-tree.ts'
import { failing, passing, readCsv } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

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
  return openReport(cwd, report)
}

function openReport(cwd: string, report: string) {
  const file = join(cwd, report, 'gradebook.csv')
  const read = () => readCsv(file)
  return {
    cwd,
    file,
    read,
    grades: () => read().map((row) => row[echo]),
    run: (folder = 'week1') => runWorkbench(`class ${folder} ${options} --report ${report}`, { cwd }),
    /** Saves the file with other cells. The first row has the headings. */
    change(edit: (table: string[][]) => string[][]) {
      const { data } = papaparse.parse<string[]>(readFileSync(file, 'utf8').trim())
      writeFileSync(file, papaparse.unparse(edit(data)))
    },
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
    type({ 0: { [echo]: '3' }, 2: { [echo]: '5' } }, open)
    await run()
    expect(grades()).toEqual(['3', '', '5'])
  })

  it('stops a change of --points until the teacher has typed it again', async () => {
    const { cwd, grades, read, type } = openClass()
    const reweigh = () => runWorkbench('class week1 --task 0.1 --points 0.1=100 --report out', { cwd })
    const stale = read()
    type({ 0: { [echo]: '0' }, 1: { [echo]: '10' }, 2: { [echo]: 'EX' } })
    const before = readTree(cwd)
    expect(collapseWhitespace((await reweigh()).stderr)).toContain('you typed 10 of 10 for bob in cell D3.')
    expect(readTree(cwd)).toEqual(before)
    type({ 1: { [echo]: '' } })
    await reweigh()
    const current = read()
    type({ 0: { [echo]: '0' }, 1: { [echo]: '9' }, 2: { [echo]: 'EX' } }, stale)
    expect(collapseWhitespace((await reweigh()).stderr)).toContain('you typed 9 of 10 for bob in cell D3.')
    type({ 1: { [echo]: '90' } }, current)
    expect((await reweigh()).code).toBe(0)
    expect(grades()).toEqual(['0', '90', 'EX'])
  })

  it.for(['out', 'shard'])("stays cleared in %s after it came from a shard's gradebook", async (report) => {
    const { cwd, grades, read, type } = openClass()
    const shard = openReport(cwd, 'shard')
    const merge = () => runWorkbench('class merge shard --report out', { cwd })
    const gradeShard = () => runWorkbench(`class week1 ${options} --shard 1/1 --report shard`, { cwd })
    await gradeShard()
    shard.type({ 2: { [echo]: '5', Note: 'oral exam' } })
    await gradeShard()
    await merge()
    expect(read()[2]).toMatchObject({ [echo]: '5', Note: 'oral exam' })
    const clear = report === 'out' ? type : shard.type
    clear({ 2: { [echo]: '', Note: '' } })
    for (const _ of [1, 2]) {
      expect((await merge()).stderr).not.toContain('you typed')
      expect(grades()).toEqual(['10', '', '0'])
      expect(read()[2]?.Note).toBe('')
    }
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

describe("an edit of a shard's gradebook", () => {
  const sharded = createTempDir()
  const gradeShard = (cwd: string, report: string) =>
    runWorkbench(`class week1 ${options} --shard 1/1 --report ${report}`, { cwd })
  beforeAll(() => {
    cpSync(join(template, 'week1'), join(sharded, 'week1'), { recursive: true })
    return gradeShard(sharded, 'shard')
  })

  function openShard() {
    const shard = openClass(sharded, 'shard')
    const { cwd } = shard
    const merge = (name = 'shard') => runWorkbench(`class merge ${name} --report out`, { cwd })
    return { cwd, shard, merge, out: openReport(cwd, 'out') }
  }

  it.for([
    [echo, ['0.5', '0'], ['0.5', '0']],
    [echo, ['0.5', '', '0.5', 'EX'], ['0.5', '0', '0.5', 'EX']],
    [echo, ['', '0'], [undefined, '0']],
    ['ID', ['42', '', '42', '43'], ['42', '', '42', '43']],
    ['Section', ['A', '', 'B'], ['A', '', 'B']],
  ] as const)('reaches the file for Canvas each time, in %s: %j', async ([column, values, expected]) => {
    const { cwd, shard, merge } = openShard()
    for (const [index, value] of values.entries()) {
      shard.type({ 2: { [column]: value } })
      expect(await merge()).toMatchObject({ code: 0, stderr: expect.not.stringContaining('you typed') })
      const row = readCsv(cwd, 'out/canvas-0.1.csv').find(({ Student }) => Student === 'zoë')
      expect(row?.[column]).toBe(expected[index])
    }
  })

  it("can rename and delete the teacher's own column", async () => {
    const { shard, merge, out } = openShard()
    const findNotes = () => Object.entries(out.read()[2] ?? {}).filter(([, text]) => text === 'good')
    shard.type({ 2: { Oral: 'good' } })
    await merge()
    shard.change(rename('Oral', 'Viva'))
    await merge()
    expect(findNotes()).toEqual([['Viva', 'good']])
    shard.change((table) => dropColumn(table[0]?.indexOf('Viva') ?? 0)(table))
    await merge()
    expect(findNotes()).toEqual([])
  })

  it('can change a comment that we escaped, and is named if we restore it', async () => {
    const { shard, merge, out } = openShard()
    shard.type({ 2: { ID: '007', Note: '- late' } })
    for (const _ of [1, 2]) await merge()
    expect(out.read()[2]?.Note).toBe("'- late")
    shard.type({ 2: { Note: 'on time' } })
    await merge()
    shard.type({ 2: { ID: '7' } })
    expect(collapseWhitespace((await merge()).stderr)).toContain('"7" to "007" in cell B4')
    expect(out.read()[2]).toMatchObject({ ID: '007', Note: 'on time' })
  })

  it('outlives the merge of a freshly graded shard', async () => {
    const { cwd, shard, merge, out } = openShard()
    shard.type({ 2: { [echo]: '0.5', Note: 'oral exam' } })
    await merge()
    await gradeShard(cwd, 'fresh')
    await merge('fresh')
    expect(out.read()[2]).toMatchObject({ [echo]: '0.5', Note: 'oral exam' })
  })

  it('stops the merge if a copy that was open during the last one undoes it', async () => {
    const { shard, merge } = openShard()
    const open = shard.read()
    shard.type({ 2: { [echo]: '0.5' } }, open)
    await merge()
    shard.type({}, open)
    expect(await merge()).toMatchObject({ code: 2, stderr: expect.stringContaining('"0" in cell D4') })
  })

  it('is named if the merged gradebook overrules it, and counts again once both are cleared', async () => {
    const { shard, merge, out } = openShard()
    await merge()
    for (const value of ['5', '']) {
      out.type({ 2: { [echo]: value } })
      await merge()
    }
    shard.type({ 2: { [echo]: '5' } })
    expect((await merge()).stderr).toContain('you typed "" in the merged gradebook and "5" in a shard')
    for (const value of ['', '5']) {
      shard.type({ 2: { [echo]: value } })
      await merge()
    }
    expect(out.grades()).toEqual(['10', '', '5'])
  })

  it.skipIf(isWindows || process.getuid?.() === 0)(
    'needs a writable shard only while it is new',
    async () => {
      const { cwd, shard, merge, out } = openShard()
      const mergeReadOnly = () => {
        chmodSync(join(cwd, 'shard'), 0o555)
        return merge().finally(() => chmodSync(join(cwd, 'shard'), 0o755))
      }
      expect((await mergeReadOnly()).code).toBe(0)
      shard.type({ 2: { [echo]: '0.5' } })
      const { code, stderr } = await mergeReadOnly()
      expect([code, collapseWhitespace(stderr)]).toEqual([
        3,
        expect.stringContaining('gradebook.csv has edits'),
      ])
      expect(out.grades()).toEqual(['10', '', '0'])
      await merge()
      expect((await mergeReadOnly()).code).toBe(0)
      expect(out.grades()).toEqual(['10', '', '0.5'])
    },
  )
})

it.for([
  ['D3', { [echo]: 'B+' }],
  ['D3', { [echo]: '1,000' }],
  ['D3', { [echo]: '-1' }],
  ['E3', { 'Final Points': '8' }],
  ['E3', { 'Final Points': '0' }],
  ['G3', { 'Workbench Record of Final Points': '' }],
  ['H1', { 'final points': '8' }],
  ['A3', { Student: 'Bob' }],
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

type Table = string[][]
const rename = (from: string, to: string) => (table: Table) =>
  table.map((row) => row.map((cell) => (cell === from ? to : cell)))
const dropColumn = (index: number) => (table: Table) => table.map((row) => row.toSpliced(index, 1))

it.for<[string, string, (table: Table) => Table]>([
  ['D1', "a task's heading is renamed", rename(echo, 'Homework 1')],
  ['B1', 'ID is renamed', rename('ID', 'Number')],
  ['D1', "a task's column is deleted", dropColumn(3)],
  ['E1', 'the total is deleted', dropColumn(4)],
  ['G1', 'the last column is deleted', dropColumn(6)],
  ['A4', 'a row is deleted', (table) => table.toSpliced(2, 1)],
  ['A2', 'every row is deleted', (table) => table.slice(0, 1)],
])('keeps the file, and names cell %s, after %s', async ([cell, , edit]) => {
  const { cwd, change, run } = openClass()
  change(edit)
  const before = readTree(cwd)
  const { code, stderr } = await run('late')
  expect([code, collapseWhitespace(stderr)]).toEqual([2, expect.stringContaining(`in cell ${cell} of`)])
  expect(readTree(cwd)).toEqual(before)
})

describe("the teacher's own column", () => {
  it.for(['Late', 'Late tasks', 'Late Tasks', 'Points', 'constructor'])(
    'may be named %s',
    async (heading) => {
      const { read, run, type } = openClass()
      type({ 0: { [heading]: 'yes' }, 1: { [heading]: '2' }, 2: { [heading]: 'no' } })
      for (const folder of ['week1', 'late']) await run(folder)
      expect(read().map((row) => row[heading])).toEqual(['yes', '2', 'no'])
    },
  )

  it('keeps its place even if it is empty, and can be renamed and deleted', async () => {
    const { change, read, run, type } = openClass()
    const readHeadings = () => Object.keys(read()[0] ?? {}).slice(0, 4)
    change((table) => table.map((row, index) => row.toSpliced(1, 0, index === 0 ? 'Oral' : '')))
    await run()
    expect(readHeadings()).toEqual(['Student', 'Oral', 'ID', 'Section'])
    type({ 1: { Oral: 'good' } })
    await run()
    change(rename('Oral', 'Viva'))
    await run()
    expect(Object.entries(read()[1] ?? {}).filter(([, text]) => text === 'good')).toEqual([['Viva', 'good']])
    change(dropColumn(1))
    await run()
    expect(Object.keys(read()[0] ?? {})).toHaveLength(7)
  })
})

it('keeps text in the column of late work, even if we could have written it', async () => {
  const { read, run, type } = openClass()
  type({ 0: { 'Late Work in Final Points': 'task 0.1' } })
  await run()
  expect(read()[0]?.['Late Work in Final Points']).toBe('task 0.1')
})

it('reads names that lost their zeros, and still notices a sort without the last column', async () => {
  const cwd = createTempDir({ 'week1/0101/0.1.ts': passing, 'week1/0102/0.1.ts': failing })
  const { change, grades, run, type } = openReport(cwd, 'out')
  await run()
  type({ 0: { Student: '101' }, 1: { Student: '102', [echo]: '3' } })
  const sort = ([header = [], a = [], b = []]: Table) => [
    header,
    b.with(-1, `${a.at(-1)}`),
    a.with(-1, `${b.at(-1)}`),
  ]
  change(sort)
  expect(await run()).toMatchObject({ code: 2, stderr: expect.stringContaining('"102" in cell A2') })
  change(sort)
  expect(collapseWhitespace((await run()).stderr)).toContain('"101" to "0101" in cell A2')
  expect(grades()).toEqual(['10', '3'])
})

it("restores the IDs that a spreadsheet reformatted, but rejects another learner's", async () => {
  const cwd = createTempDir({ 'week1/ada_123456789012345_9_a.ts': '', 'week1/bob_7_9_a.ts': '' })
  const { read, run, type } = openReport(cwd, 'out')
  await run()
  type({ 0: { ID: '1.23457E+14' }, 1: { ID: '7.00' } })
  expect(collapseWhitespace((await run()).stderr)).toContain('"7.00" to "7" in cell B3')
  expect(read().map(({ ID }) => ID)).toEqual(['123456789012345', '7'])
  type({ 0: { ID: '7' } })
  expect(await run()).toMatchObject({ code: 2, stderr: expect.stringContaining('"7" in cell B2') })
})

it('names the cell of a typed ID whose zeros it restores, and lets the teacher drop them', async () => {
  const { read, run, type } = openClass()
  const typeId = async (ID: string) => {
    type({ 1: { ID } })
    const { stderr } = await run()
    return [read()[1]?.ID, /we restored (.*?)\./.exec(collapseWhitespace(stderr))?.[1]]
  }
  expect(await typeId('00123')).toEqual(['00123', undefined])
  expect(await typeId('123')).toEqual(['00123', '"123" to "00123" in cell B3'])
  expect(await typeId('')).toEqual(['', undefined])
  expect(await typeId('123')).toEqual(['123', undefined])
})

it("keeps the line breaks in the teacher's comments and headings", async () => {
  const { read, run, type } = openClass()
  type({ 1: { 'Oral\nexam': 'Asked:\n- why?\n\n- how?' } })
  for (const folder of ['week1', 'late']) await run(folder)
  expect(read()[1]?.['Oral\nexam']).toBe('Asked:\n- why?\n\n- how?')
})

it("has only the columns that Canvas's importer takes, after a byte order mark for Excel", () => {
  const [header = ''] = readFileSync(join(template, 'out/gradebook.csv'), 'utf8').split('\n')
  const [student, id, section, ...others] = header.split(',')
  expect([student, id, section]).toEqual(['\uFEFFStudent', 'ID', 'Section'])
  // Canvas's lib/gradebook_importer.rb skips a heading that contains one of these, and takes any other for an assignment.
  expect(others.filter((name) => !/(Current|Final) (Score|Points|Grade)/.test(name))).toEqual([echo])
})

it('stops if two rows have one ID, because Canvas would give both grades to one person', async () => {
  const book = openClass()
  book.type({ 0: { ID: '7' }, 2: { ID: '7' } })
  expect(await book.run()).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/cell B2 .*zoë has that ID too/),
  })
})

import { hash } from 'node:crypto'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { addFiles } from '../../../course/track/exercises.ts'
import { failing, gradeClass, listAttemptFiles, passing, readCsv, readGrades } from './class-fixtures.ts'
import { reuseWorkerResults } from './reuse-workers.ts'

reuseWorkerResults()

const gradeEcho = (cwd: string, ...options: string[]) =>
  gradeClass(cwd, ['--seed', '7', '--task', '0.1', ...options])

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

it("gives no 0 for another task to a learner who isn't in the export", async () => {
  const cwd = createTempDir({ 'in/ada/.keep': '', 'mailed.ts': passing, 'map.csv': 'cy,0.1,../mailed.ts' })
  const { rows } = await gradeEcho(cwd, '1.1', '--map', 'map.csv')
  expect(rows.map(({ verdict }) => verdict)).toEqual(['missing', 'missing', 'passed', 'absent'])
})

describe('a corrected row', () => {
  const files = { 'in/ada/main.ts': passing, 'in/bob/0.1.ts': failing, 'fixed.ts': passing }

  /** 4.0.0 didn't record which attempts came from the map. */
  function forgetMappedFiles(cwd: string) {
    for (const file of listAttemptFiles(join(cwd, 'out'))) {
      const { format, attempt } = JSON.parse(readFileSync(file, 'utf8'))
      delete attempt.mappedFiles
      writeFileSync(
        file,
        JSON.stringify({ format, sha256: hash('sha256', JSON.stringify(attempt)), attempt }),
      )
    }
  }

  function gradeWithMap(cwd: string, rows: string) {
    writeFileSync(join(cwd, 'map.csv'), rows)
    return gradeEcho(cwd, '--map', 'map.csv')
  }

  it.each([
    ['another learner', 'ada,0.1,ada/main.ts'],
    ['another file', 'bob,0.1,bob/0.1.ts'],
    ['nothing', 'learner,task,file'],
  ])('that now names %s withdraws its attempt, until it is restored', async (_, correction) => {
    const cwd = createTempDir(files)
    const wrong = 'bob,0.1,ada/main.ts'
    expect((await gradeWithMap(cwd, wrong)).verdicts.bob).toBe('passed')
    const { verdicts, stderr } = await gradeWithMap(cwd, correction)
    expect(verdicts).toEqual({ ada: 'passed', bob: 'violated' })
    expect(stderr).toContain('bob (0.1)')
    expect(readCsv(cwd, 'out/attempts.csv').filter(({ counts }) => counts === 'withdrawn')).toMatchObject([
      { learner: 'bob', verdict: 'passed' },
    ])
    expect((await gradeWithMap(cwd, wrong)).verdicts.bob).toBe('passed')
  })

  it.each(['bob,0.1,bob/0.1.ts', 'learner,task,file'])(
    "withdraws 4.0.0's attempt on another learner's file, after %s",
    async (correction) => {
      const cwd = createTempDir(files)
      await gradeWithMap(cwd, 'bob,0.1,ada/main.ts')
      forgetMappedFiles(cwd)
      expect((await gradeEcho(cwd)).verdicts.bob).toBe('passed')
      expect((await gradeWithMap(cwd, correction)).verdicts).toEqual({ ada: 'passed', bob: 'violated' })
    },
  )

  it("leaves a learner's own pass, even if another folder changes how the names are read", async () => {
    const folder = 'cs101-hw1_submissions_2027_01_05_T_10_00_00'
    const cwd = createTempDir({
      [`${folder}/cs101-hw1-ada/0.1.ts`]: passing,
      [`${folder}/cs101-hw1-bob/0.1.ts`]: failing,
    })
    await runWorkbench(`class ${folder} --task 0.1 --report out`, { cwd })
    addFiles(cwd, {
      [`${folder}/cs101-hw1-ada/0.1.ts`]: failing,
      [`${folder}/cy/x.ts`]: passing,
      'map.csv': 'cy,0.1,cy/x.ts',
    })
    await runWorkbench(`class ${folder} --task 0.1 --map map.csv --report out`, { cwd })
    expect(readCsv(cwd, 'out/attempts.csv').map(({ counts }) => counts)).not.toContain('withdrawn')
    expect(readGrades(cwd).verdicts).toMatchObject({ ada: 'passed', cy: 'passed' })
  })

  const listRows = (cwd: string) => readCsv(cwd, 'out/gradebook.csv').map(({ Student }) => Student)

  it('removes a learner whom only that row named, unless the teacher typed in their row', async () => {
    const cwd = createTempDir(files)
    await gradeWithMap(cwd, 'adda,0.1,ada/main.ts')
    await gradeEcho(cwd)
    expect(listRows(cwd)).toEqual(['ada', 'adda', 'bob'])
    const file = join(cwd, 'out/gradebook.csv')
    const original = readFileSync(file, 'utf8')
    writeFileSync(file, original.replace('adda,,,1', 'adda,,,0.5'))
    expect(await gradeWithMap(cwd, 'ada,0.1,ada/main.ts')).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/no longer names adda.*you typed "0.5"/s),
    })
    writeFileSync(file, original)
    expect((await gradeWithMap(cwd, 'ada,0.1,ada/main.ts')).code).toBe(0)
    expect(listRows(cwd)).toEqual(['ada', 'bob'])
  })

  it('keeps a learner who once had an upload', async () => {
    const cwd = createTempDir(files)
    await gradeEcho(cwd)
    rmSync(join(cwd, 'in/bob'), { recursive: true })
    await gradeWithMap(cwd, 'bob,0.1,../fixed.ts')
    expect((await gradeWithMap(cwd, 'learner,task,file')).verdicts.bob).toBe('violated')
  })

  it("isn't inferred from a run without --map, or from another folder's map", async () => {
    const cwd = createTempDir({ ...files, 'late/cy/x.ts': failing, 'late.csv': 'cy,0.1,cy/x.ts' })
    await gradeWithMap(cwd, 'bob,0.1,../fixed.ts')
    await runWorkbench('class late --task 0.1 --map late.csv --report out', { cwd })
    expect((await gradeEcho(cwd)).verdicts).toEqual({ ada: 'passed', bob: 'passed', cy: 'violated' })
  })

  it('leaves a pass that needed no map', async () => {
    const cwd = createTempDir(files)
    await gradeEcho(cwd)
    await gradeWithMap(cwd, 'ada,0.1,ada/main.ts')
    expect((await gradeWithMap(cwd, 'ada,0.1,bob/0.1.ts')).verdicts.ada).toBe('passed')
  })

  it('withdraws an attempt that was already merged', async () => {
    const cwd = createTempDir(files)
    for (const [learner, verdict] of [
      ['bob', 'passed'],
      ['adda', 'violated'],
      ['ada', 'violated'],
    ]) {
      writeFileSync(join(cwd, 'map.csv'), `${learner},0.1,ada/main.ts`)
      for (const part of [1, 2])
        await runWorkbench(`class in --task 0.1 --seed 7 --map map.csv --shard ${part}/2 --report s${part}`, {
          cwd,
        })
      await runWorkbench('class merge s1 s2 --report out', { cwd })
      expect(readGrades(cwd).verdicts).toEqual({
        ada: 'passed',
        bob: verdict,
        adda: learner === 'adda' ? 'passed' : undefined,
      })
    }
  })
})

import { describe, expect, it } from 'vitest'
import { buildConfusionMatrix, type ProgramDiagnoses } from '../../../lib/grading/grade/confusion-matrix.ts'
import { renderConfusionMatrix } from '../../../lib/ui/text/confusion-matrix.ts'

const slugs = ['no-dedup', 'one-shot']
const diagnoses: ProgramDiagnoses[] = [
  { program: 'no-dedup', expected: 'no-dedup', diagnoses: ['no-dedup', 'one-shot'] },
  { program: 'one-shot', expected: 'one-shot', diagnoses: ['one-shot'] },
  { program: 'solution.ts', expected: null, diagnoses: [] },
]
const withDiagnoses = (program: string, named: string[]) =>
  diagnoses.map((row) => (row.program === program ? { ...row, diagnoses: named } : row))

describe('buildConfusionMatrix', () => {
  it('is clear if every primary diagnosis matches and correct programs have none', () => {
    expect(buildConfusionMatrix('1.1', slugs, diagnoses).isAllCorrect).toBe(true)
  })

  it.each([
    ['the primary diagnosis is wrong', 'no-dedup', ['one-shot', 'no-dedup']],
    ['a mistake goes undiagnosed', 'one-shot', []],
    ['a correct program gets a diagnosis', 'solution.ts', ['one-shot']],
  ])('is not clear if %s', (_, program, named) => {
    const { isAllCorrect, rows } = buildConfusionMatrix('1.1', slugs, withDiagnoses(program, named))
    expect(isAllCorrect).toBe(false)
    expect(rows.filter(({ isCorrect }) => !isCorrect).map((row) => row.program)).toEqual([program])
  })

  it('is not clear if a mistake has no program', () => {
    expect(buildConfusionMatrix('1.1', [...slugs, 'never-shown'], diagnoses).isAllCorrect).toBe(false)
  })
})

it("renders a row per program and a column per mistake, with each diagnosis's rank", () => {
  expect(
    renderConfusionMatrix(buildConfusionMatrix('1.1', slugs, withDiagnoses('solution.ts', ['one-shot']))),
  ).toEqual([
    '1.1 diagnosis   1  2',
    ' 1 no-dedup     1  2',
    ' 2 one-shot     .  1',
    '   solution.ts  .  1  wrong',
  ])
})

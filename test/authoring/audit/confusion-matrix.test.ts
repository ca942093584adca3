import { describe, expect, it } from 'vitest'
import { buildConfusionMatrix, type ProgramDiagnoses } from '../../../lib/authoring/audit/confusion-matrix.ts'
import { renderConfusionMatrix } from '../../../lib/render/print/dev-check-text.ts'

const diagnoses: ProgramDiagnoses[] = [
  { program: 'no-dedup', expected: 'no-dedup', diagnoses: ['no-dedup', 'one-shot'] },
  { program: 'one-shot', expected: 'one-shot', diagnoses: ['one-shot'] },
  { program: 'solution.ts', expected: null, diagnoses: [] },
]
const withDiagnoses = (program: string, detected: string[]) =>
  diagnoses.map((row) => (row.program === program ? { ...row, diagnoses: detected } : row))

describe('buildConfusionMatrix', () => {
  it('passes if every primary diagnosis matches and correct programs have none', () => {
    expect(buildConfusionMatrix('1.1', diagnoses).isAllCorrect).toBe(true)
  })

  it.each([
    ['the primary diagnosis is wrong', 'no-dedup', ['one-shot', 'no-dedup']],
    ['a mistake goes undiagnosed', 'one-shot', []],
    ['a correct program gets a diagnosis', 'solution.ts', ['one-shot']],
  ])('fails if %s', (_, program, detected) => {
    const { isAllCorrect, rows } = buildConfusionMatrix('1.1', withDiagnoses(program, detected))
    expect(isAllCorrect).toBe(false)
    expect(rows.filter(({ isCorrect }) => !isCorrect).map((row) => row.program)).toEqual([program])
  })
})

it("renders a row per program and a column per mistake, with each diagnosis's rank", () => {
  expect(
    renderConfusionMatrix(buildConfusionMatrix('1.1', withDiagnoses('solution.ts', ['one-shot']))),
  ).toEqual([
    '1.1 diagnosis   1  2',
    ' 1 no-dedup     1  2',
    ' 2 one-shot     .  1',
    '   solution.ts  .  1  wrong',
  ])
})

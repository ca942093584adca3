/** The mistakes diagnosed in each of a task's programs. */
export type ConfusionMatrix = { task: string; slugs: string[]; rows: ConfusionRow[]; isAllCorrect: boolean }

export type ConfusionRow = {
  program: string
  /** The expected primary diagnosis, or null for a correct program. */
  expected: string | null
  /** The diagnosed slugs, primary first. */
  diagnoses: string[]
  isCorrect: boolean
}

export type ProgramDiagnoses = Omit<ConfusionRow, 'isCorrect'>

export function buildConfusionMatrix(task: string, programs: ProgramDiagnoses[]): ConfusionMatrix {
  const slugs = programs.flatMap(({ expected }) => expected ?? [])
  const rows = programs.map((row) => ({ ...row, isCorrect: isDiagnosedCorrectly(row) }))
  return { task, slugs, rows, isAllCorrect: rows.every(({ isCorrect }) => isCorrect) }
}

/** Secondary diagnoses are allowed, because one bug can cause the symptoms of another. */
function isDiagnosedCorrectly({ expected, diagnoses }: ProgramDiagnoses): boolean {
  return expected === null ? diagnoses.length === 0 : diagnoses[0] === expected
}

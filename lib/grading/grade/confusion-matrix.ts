/** The mistakes diagnosed in each of a task's programs. `clear` means that every diagnosis is correct. */
export type ConfusionMatrix = { task: string; slugs: string[]; rows: ConfusionRow[]; clear: boolean }

export type ConfusionRow = {
  program: string
  /** The expected primary diagnosis, or null for a correct program. */
  expected: string | null
  /** The diagnosed slugs, primary first. */
  named: string[]
  right: boolean
}

export type ProgramDiagnoses = Omit<ConfusionRow, 'right'>

/** The matrix is only clear if every slug also has a program that makes that mistake. */
export function buildConfusionMatrix(
  task: string,
  slugs: string[],
  programs: ProgramDiagnoses[],
): ConfusionMatrix {
  const rows = programs.map((row) => ({ ...row, right: isDiagnosedCorrectly(row) }))
  const covered = new Set(rows.map(({ expected }) => expected))
  return {
    task,
    slugs,
    rows,
    clear: rows.every(({ right }) => right) && slugs.every((slug) => covered.has(slug)),
  }
}

/** Secondary diagnoses are allowed, because one bug can cause the symptoms of another. */
function isDiagnosedCorrectly({ expected, named }: ProgramDiagnoses): boolean {
  return expected === null ? named.length === 0 : named[0] === expected
}

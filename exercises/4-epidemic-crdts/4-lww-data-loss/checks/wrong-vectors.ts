import { findVersionedWrites, getConflictMode, type Run, type VersionedWrite } from '#checks'

/** The writes whose vectors prove something: in lww mode they settle nothing. */
export function vectorsIn(run: Run): VersionedWrite[] {
  return getConflictMode(run) === 'lww' ? [] : findVersionedWrites(run)
}

/** Who gives out wrong vectors loses or keeps the wrong versions because of it. */
export const consequencesOfWrongVectors = [
  'overwrites-siblings',
  'keeps-covered-siblings',
  'compares-by-sum',
  'drops-concurrent-on-exchange',
  'merges-equal-values',
]

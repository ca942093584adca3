import { getConflictMode, type Mistake } from '#checks'
import { readingsOf, readingText } from '../checks/version-reads.ts'

export const conflictAlwaysFalse: Mistake = {
  slug: 'conflict-always-false',
  title: 'A conflict is never told',
  cause: 'conflict is false whatever there is.',
  fix: 'In vv mode answer conflict: values.length > 1.',
  /** In vv mode several versions were shown, more than once, and never a conflict. */
  evidence(run) {
    const several = readingsOf(run).filter(({ shown = [] }) => shown.length > 1)
    const [first] = several
    const isNever = several.every(({ operation }) => operation.reply?.body.conflict === false)
    if (getConflictMode(run) === 'lww' || first === undefined || several.length < 2 || !isNever)
      return undefined
    return `${readingText(first)}. Of ${several.length} answers with several values none said that there is a conflict.`
  },
}

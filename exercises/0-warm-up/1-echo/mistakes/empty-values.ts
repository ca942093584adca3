import { cite, formatList, type Mistake } from '#checks'
import { describeEcho, findCompletedEchoes, findEchoes } from '../checks/echo-replies.ts'

export const falsyValuesLost: Mistake = {
  slug: 'empty-values',
  title: 'Falsy values are lost',
  cause: 'A truthiness test, such as "if (echo)" or "echo || …", rejects 0, "", false and null.',
  fix: 'Remove the truthiness test. A request without a value is rejected before it reaches your handler.',
  *evidence(run) {
    const echoes = run.trace.end.kind === 'finished' ? findEchoes(run) : findCompletedEchoes(run)
    if (!echoes.every(({ value, isCorrect }) => isCorrect === Boolean(value))) return
    const failed = echoes.filter(({ isCorrect }) => !isCorrect)
    const lostValues = new Set(failed.map(({ value }) => JSON.stringify(value)))
    if (lostValues.size < 2) return
    for (const echo of failed)
      yield cite(
        [echo.operation],
        `${describeEcho(echo)}. Only the falsy values were lost: ${formatList([...lostValues])}.`,
      )
  },
}

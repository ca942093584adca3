import { UserError } from '../../../common/user-error.ts'
import { loadReadingList } from '../../../course/study/reading.ts'
import { renderReading } from '../../../render/study/study-entries.ts'
import { describeScope, filterByTask, printEntries, resolveStudyScope } from '../../printing/study.ts'
import type { ReadingInvocation } from './command.ts'

export async function run(invocation: ReadingInvocation): Promise<number> {
  const scope = resolveStudyScope(invocation)
  const entries = filterByTask(loadReadingList(scope.root, scope.track), scope)
  if (entries.length === 0)
    throw new UserError(
      'no-reading',
      `There is no recommended reading for ${describeScope(scope)}. For the full list, run: npx workbench reading`,
    )
  await printEntries(entries, renderReading, invocation)
  return 0
}

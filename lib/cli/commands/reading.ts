import { loadReadingList } from '../../course/study/reading.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderReading } from '../../ui/text/course/study-entries.ts'
import type { Invocation } from '../command.ts'
import { filterByTask, printEntries, resolveStudyScope } from '../study.ts'

export async function run(invocation: Invocation): Promise<number> {
  const scope = resolveStudyScope(invocation)
  const entries = filterByTask(loadReadingList(scope.root, scope.track), scope)
  if (entries.length === 0 && scope.task !== undefined)
    throw new UserError(
      'no-reading',
      `Task ${scope.task.number} has no recommended reading. Omit --task for the full list.`,
    )
  await printEntries(entries, renderReading, invocation)
  return 0
}

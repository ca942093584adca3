import { loadReadingList } from '../../course/track/study/reading.ts'
import type { Task } from '../../course/track/task.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderReading } from '../../ui/text/study/reading-text.ts'
import type { Invocation } from '../command.ts'
import { filterByTask, printEntries, resolveStudyScope } from '../study.ts'

export async function run(call: Invocation): Promise<number> {
  const study = resolveStudyScope(call)
  const works = filterByTask(loadReadingList(study.root, study.track), study)
  if (works.length === 0 && study.task !== undefined) throw new UserError('no-reading', nothing(study.task))
  await printEntries(works, renderReading, call)
  return 0
}

const nothing = ({ number }: Task) =>
  `Nothing here is about task ${number} in particular. \`npx workbench reading\` shows it all.`

import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderSpaceTime } from '../../ui/text/space-time/diagram.ts'
import type { Invocation } from '../command.ts'
import { resolveRun } from '../resolve-run.ts'

/** A run that a grading of this very program kept is shown as it was; any other is run again. */
export async function run(call: Invocation): Promise<number> {
  const { id, savedTrace, rerun } = await resolveRun(call)
  const trace = savedTrace ?? (await rerun()).featuredRun
  if (trace === undefined) throw new UserError('no-run', didNotRun(id))
  call.context.print(
    ...renderSpaceTime(trace, { ...call.context.style, maxEvents: Number.POSITIVE_INFINITY }),
  )
  return 0
}

const didNotRun = (id: string) =>
  `There is nothing to show of ${id}: the program does not build. Grade it to see why.`

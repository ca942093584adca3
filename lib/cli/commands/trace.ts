import { isPlanFilePath } from '../../grading/playground/plan-file.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderSpaceTime } from '../../ui/text/space-time/diagram.ts'
import type { Invocation } from '../command.ts'
import { resolvePlanFile } from '../resolve-plan-file.ts'
import { resolveRun } from '../resolve-run.ts'

export async function run(invocation: Invocation): Promise<number> {
  const [id = ''] = invocation.args
  const resolved = await (isPlanFilePath(id) ? resolvePlanFile : resolveRun)(invocation)
  const trace = (await resolved.rerun()).featuredRun
  if (trace === undefined)
    throw new UserError('no-run', `Can't draw ${id} because the program doesn't build. Grade it to see why.`)
  invocation.context.print(
    ...renderSpaceTime(trace, { ...invocation.context.style, maxEvents: Number.POSITIVE_INFINITY }),
  )
  return 0
}

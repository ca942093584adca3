import { isService } from '../../../simulator/protocol/message.ts'
import { memoizePerRun } from '../memoize-per-run.ts'

/** The first message to one of Maelstrom's services, if the run has no services. */
export const findMissingService = memoizePerRun(({ plan, index }) =>
  plan.services ? undefined : index.sent.find(({ event }) => isService(event.dest))?.event,
)

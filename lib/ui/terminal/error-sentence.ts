import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { sanitize } from '../text/text.ts'

/** A sentence for something that went wrong, whoever is to blame. */
export function errorSentence(error: unknown): string {
  if (error instanceof UserError || error instanceof HarnessFailure) return sanitize(error.message)
  return sanitize(`${ourMistake} ${error instanceof Error ? error.message : String(error)}`)
}

const ourMistake = 'The workbench made a mistake of its own:'

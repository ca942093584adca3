/** A failure in the harness itself. It must never count against the learner's program. */
export class HarnessFailure extends Error {
  override readonly name = 'HarnessFailure'
}

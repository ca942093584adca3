/** A malformed file under `exercises/`. This is an authoring bug, so it isn't a UserError. */
export class ContentError extends Error {
  readonly reason: string
  /** A path, optionally followed by `:line`. */
  readonly location: string

  constructor(reason: string, location: string, message: string) {
    super(`${location}: ${message}`)
    this.reason = reason
    this.location = location
  }
}

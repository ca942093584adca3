/** A malformed file under `exercises/`. This is an authoring bug, so it isn't a UserError. */
export class ContentError extends Error {
  /** `location` is a path, optionally followed by `:line`. */
  constructor(location: string, message: string) {
    super(`${location}: ${message}`)
  }
}

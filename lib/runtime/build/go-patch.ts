/** A change to one file of Go's standard library. No edit adds a line, so stack traces keep their line numbers. */
export type GoPatch = {
  /** Relative to GOROOT/src. */
  file: string
  /** `from` must occur exactly once. In `to`, `$&` stands for it. */
  edits: { from: string; to: string }[]
  /** Declarations to append. */
  additions?: string
}

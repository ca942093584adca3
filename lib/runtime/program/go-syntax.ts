/** What Go's own parser found in one file. Every number is an offset into its text, and an `end` is exclusive. */
export type GoSyntax = {
  /** The end of the package clause. */
  header: number
  /** `body` is just after the opening brace. */
  functions: { start: number; end: number; body: number; hasResults: boolean }[]
  /**
   * A marker can go at `marker`. An `else if` needs a block around it for that. Once a statement has started, nothing can
   * stop it before `reached`, except a panic.
   */
  statements: { start: number; end: number; marker: number; reached: number; isElseIf: boolean }[]
  /** Each `range` loop that has a first statement, `body`, and is followed by another, `next`. */
  loops: { start: number; collection: number; collectionEnd: number; body: number; next: number }[]
  /** The name of each constant. */
  constants: { start: number; end: number }[]
  tokens: { start: number; end: number; kind: 'keyword' | 'literal' | 'comment' }[]
}

/**
 * A place where a marked program writes to memory, with one word for each. A function's `entry` stores word 0, which
 * counts down with each entry into any function, and the others count up. An `exit` shows that a goroutine resumed, if no statement follows its wait.
 */
export type GoSite =
  | { kind: 'entry' | 'exit'; at: number }
  | { kind: 'statement'; at: number; statement: GoSyntax['statements'][number] }

/** In the order of their words. Go rejects a function with results whose last statement isn't a terminating one. */
export function listGoSites({ functions, statements }: GoSyntax): GoSite[] {
  return [
    ...functions.map(({ body }): GoSite => ({ kind: 'entry', at: body })),
    ...statements.map((statement): GoSite => ({ kind: 'statement', at: statement.marker, statement })),
    ...functions.flatMap(({ end, hasResults }): GoSite[] =>
      hasResults ? [] : [{ kind: 'exit', at: end - 1 }],
    ),
  ]
}

import type { SourceOutline, SourcePosition } from '../program/code-recording.ts'
import type { GoSyntax } from '../program/go-syntax.ts'

/** Returns a function from an offset in `text` to its line and column. */
export function createLocator(text: string): (offset: number) => SourcePosition {
  const starts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)]
  return (offset) => {
    const line = starts.findLastIndex((start) => start <= offset) + 1
    return { line, column: offset - (starts[line - 1] as number) }
  }
}

export function outlineGo(text: string, syntax: GoSyntax): SourceOutline {
  const locate = createLocator(text)
  const tokens: SourceOutline['tokens'] = {}
  for (const { kind, ...token } of syntax.tokens) {
    const start = locate(token.start)
    const end = locate(token.end)
    for (let line = start.line; line <= end.line; line++) {
      tokens[line] ??= []
      tokens[line]?.push({
        kind,
        from: line === start.line ? start.column : 0,
        to: line === end.line ? end.column : Infinity,
      })
    }
  }
  return {
    tokens,
    functions: syntax.functions.map(({ start, end }) => ({
      first: locate(start).line,
      last: locate(end).line,
    })),
    statements: syntax.statements.map((statement) => {
      const { line, column } = locate(statement.start)
      const end = locate(statement.end)
      // Any call may block, so that the statement ends in a later call than it started.
      return { line, from: column, to: end.line === line ? end.column : Infinity, canResume: true }
    }),
    loops: syntax.loops.map(({ start, collection, collectionEnd, body, next }) => ({
      start: locate(start),
      line: locate(start).line,
      body: locate(body),
      next: locate(next),
      collection: text.slice(collection, collectionEnd),
    })),
    logicalAssignments: [],
    reusedNames: [],
    constants: syntax.constants.map(({ start, end }) => ({
      name: text.slice(start, end),
      line: locate(start).line,
    })),
  }
}

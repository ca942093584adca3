import { maxBy } from '../../common/collections.ts'
import type { CodeLine, RecordedCode } from '../../runtime/program/code-recording.ts'
import { getHandlerLabel, startupLabel } from '../../simulator/trace/event.ts'

/** `code` is the text without comments and strings. `words` are its identifiers. */
export type IndexedLine = CodeLine & {
  text: string
  code: string
  words: string[]
  /** The first line of its statement, which is the only one that a recording counts. */
  statement: number
  /** The first line of the innermost function around it, or 0. A function's own first line belongs to it. */
  owner: number
}

const strings = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g

/**
 * A program's lines, with the names that they use. Matching by name is a guess: it may choose which lines to show, but
 * an explanation never states it as a fact.
 */
export class SourceIndex {
  readonly lines: IndexedLine[] = []
  readonly #setup: Set<IndexedLine>
  readonly #byFile = new Map<string, IndexedLine[]>()

  constructor({ sources, outlines, steps }: RecordedCode) {
    for (const [file, source] of Object.entries(sources)) {
      const { tokens = {}, functions = [], statements = [] } = outlines[file] ?? {}
      const lines = source
        .trimEnd()
        .split(/\r?\n/)
        .map((text, index): IndexedLine => {
          const line = index + 1
          const comment = tokens[line]?.find(
            ({ kind, to }) => kind === 'comment' && to >= text.trimEnd().length,
          )
          const code = text.slice(0, comment?.from).replace(strings, "''").trim()
          const around = functions.filter(({ first, last }) => first <= line && line <= last && first < last)
          const owner = maxBy(around, ({ first }) => first)?.first ?? 0
          const start = statements.findLast((other) => other.line <= line)
          const isContinued =
            start !== undefined && start.line >= owner && start.to === Infinity && /\w/.test(code)
          return {
            file,
            line,
            text,
            code,
            words: code.match(/[A-Za-z_$][\w$]*/g) ?? [],
            statement: isContinued && owner !== line ? start.line : line,
            owner,
          }
        })
      this.#byFile.set(file, lines)
      this.lines.push(...lines)
    }
    this.#setup = this.expand(
      steps
        .filter(({ activity }) => activity === startupLabel || activity === getHandlerLabel('topology'))
        .flatMap(({ lines }) => lines),
    )
  }

  get({ file, line }: CodeLine): IndexedLine | undefined {
    return this.#byFile.get(file)?.[line - 1]
  }

  /** The executed lines, together with the rest of each statement that spans several. */
  expand(executed: CodeLine[]): Set<IndexedLine> {
    const starts = new Set(executed.map((line) => this.get(line)))
    return new Set(
      this.lines.filter(
        (line) => starts.has(line) || starts.has(this.get({ ...line, line: line.statement })),
      ),
    )
  }

  /** The lines that define these names at setup, and the functions and definitions that those lines use in turn. */
  findDefinitions(names: Set<string>): Set<IndexedLine> {
    const found = new Set<IndexedLine>()
    const add = (wanted: Set<string>, pattern: RegExp) => {
      for (const start of this.lines.filter(({ code }) =>
        wanted.has(pattern.exec(code)?.slice(1).find(Boolean) ?? ''),
      ))
        for (const line of this.lines)
          if (line.file === start.file && [line.line, line.statement, line.owner].includes(start.line))
            found.add(line)
    }
    add(names, /^(?:const|let) ([\w$]+)|^this\.([\w$]+) =/)
    for (const line of found) if (line.owner !== 0 && !this.#setup.has(line)) found.delete(line)
    add(
      new Set([...found].flatMap(({ words }) => words)),
      /^(?:const|let|function) ([\w$]+)|^(?:private )?([\w$]+)\(.*\{$/,
    )
    return found
  }

  listNames(executed: CodeLine[]): Set<string> {
    return new Set([...this.expand(executed)].flatMap(({ words }) => words))
  }
}

import { groupBy, maxBy } from '../../common/collections.ts'
import { stripFormatting } from '../../course/track/stubs.ts'
import type {
  CodeLine,
  ColumnRange,
  ExecutedLine,
  RecordedCall,
  RecordedCode,
  SourceOutline,
  SourcePosition,
} from '../../runtime/program/code-recording.ts'
import { startupLabel } from '../../simulator/trace/event.ts'

/** `code` is the text without comments and strings. `words` are its identifiers. */
export type IndexedLine = CodeLine & {
  text: string
  code: string
  words: string[]
  /** The first line of its statement, which is the only one that a recording counts. */
  statement: number
}

type LineRange = { first: number; last: number }

/** The rest of a generated or minified line is neither searched nor copied into a saved report. */
export const maxLineLength = 500

/** Such a line doesn't run just because its `switch` or `if` did. */
const branchLabel = /^(case\b|default:|(\} )?else\b)/
const numericConstant = /^(?:export )?const ([\w$]+) = \d/
const strings = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g

/**
 * A program's lines, with the names that they use. Matching by name is a guess: it may choose which calls to show, but
 * an explanation never states it as a fact.
 */
export class SourceIndex {
  readonly lines: IndexedLine[] = []
  /** The lines that ran only at startup. */
  readonly #setup: Set<IndexedLine>
  readonly #outlines: RecordedCode['outlines']
  /** By the innermost function around a line, so that a long function is searched once. */
  readonly #functions = new Map<LineRange, IndexedLine[]>()
  readonly #byStatement: Map<IndexedLine | undefined, IndexedLine[]>
  readonly #byFile = new Map<string, IndexedLine[]>()
  readonly #stubs: string[]
  readonly #taggedSources: { [file: string]: string[] }

  constructor({ sources, outlines, calls, tagged }: RecordedCode) {
    this.#stubs = tagged?.stubs.map(stripFormatting) ?? []
    this.#taggedSources = tagged?.sources ?? {}
    this.#outlines = outlines
    for (const [file, source] of Object.entries(sources)) {
      const { tokens = {}, functions = [], statements = [] } = outlines[file] ?? {}
      // Of those that start on one line, one that continues comes last.
      const ordered = statements.toSorted((a, b) => a.line - b.line || a.to - b.to || 0)
      const texts = source.trimEnd().split(/\r?\n/)
      let anchor = 0
      const lines = texts.map((text, index): IndexedLine => {
        const line = index + 1
        const comment = tokens[line]?.find(
          ({ kind, to }) => kind === 'comment' && to >= text.trimEnd().length,
        )
        const code = text.slice(0, comment?.from).slice(0, maxLineLength).replace(strings, "''").trim()
        const around = functions.filter(({ first, last }) => first <= line && line <= last && first < last)
        const owner = maxBy(around, ({ first }) => first)?.first ?? 0
        // A link of a method chain belongs to the chain, not to an earlier link's callback.
        const isLink = /^\.\w/.test(code)
        // Likewise, a property belongs to the statement that opened its object.
        if (!/^\w+: .*,$/.test(code)) anchor = line
        const start = ordered.findLast((other) =>
          isLink
            ? other.line < line && other.to === Infinity && other.from < text.search(/\S/)
            : other.line <= anchor,
        )
        const isContinued =
          start !== undefined &&
          start.line >= owner &&
          start.to === Infinity &&
          /\w/.test(code) &&
          !branchLabel.test(code) &&
          text.search(/\S/) >= Number(texts[start.line - 1]?.search(/\S/))
        return {
          file,
          line,
          text,
          code,
          words: code.match(/[A-Za-z_$][\w$]*/g) ?? [],
          statement: isContinued && owner !== line ? start.line : line,
        }
      })
      this.#byFile.set(file, lines)
      this.lines.push(...lines)
    }
    this.#byStatement = groupBy(this.lines, ({ file, statement }) => this.get({ file, line: statement }))
    const listRun = (calls: RecordedCall[]) => this.listInOrder(calls.flatMap(({ lines }) => lines))
    this.#setup = new Set(listRun(calls.filter(({ activity }) => activity === startupLabel)))
    for (const line of listRun(calls.filter(({ activity }) => activity !== startupLabel)))
      this.#setup.delete(line)
  }

  get({ file, line }: CodeLine): IndexedLine | undefined {
    return this.#byFile.get(file)?.[line - 1]
  }

  listInOrder(lines: CodeLine[]): IndexedLine[] {
    return lines.flatMap((line) => this.get(line) ?? [])
  }

  /** The executed lines, together with the rest of each statement that spans several, which may not have run. */
  expand(executed: CodeLine[]): Set<IndexedLine> {
    const ran = new Set(
      this.listInOrder(executed).flatMap((line) => [line, ...(this.#byStatement.get(line) ?? [])]),
    )
    return new Set(this.lines.filter((line) => ran.has(line)))
  }

  /** The functions that ran in a call, in that order. Startup has its statements instead, without the handlers. */
  listFunctions({ lines, activity }: { lines: CodeLine[]; activity: string }): IndexedLine[][] {
    if (activity === startupLabel) return this.#listSetup(lines)
    const all = [...new Set(this.listInOrder(lines).map((line) => this.findFunction(line)))]
    const covered = new Set<IndexedLine>()
    const outermost = new Set<IndexedLine[]>()
    for (const code of all.toSorted((a, b) => b.length - a.length)) {
      if (code.some((line) => !covered.has(line))) outermost.add(code)
      for (const line of code) covered.add(line)
    }
    return all.filter((code) => outermost.has(code))
  }

  /** Whether a function and the constants that it names are still as the stub supplied them, however they're formatted. */
  isSupplied(code: IndexedLine[]): boolean {
    const constants = this.listConstants(code).map((line) => [line])
    return [code, ...constants].every((lines) => {
      const text = stripFormatting(
        lines.map(({ file, line }) => this.#taggedSources[file]?.[line - 1]).join('\n'),
      )
      return text !== '' && this.#stubs.some((stub) => stub.includes(text))
    })
  }

  /** Whether the learner wrote or changed any function of a call, or a constant that they name. */
  hasLearnerCode(call: RecordedCall): boolean {
    return this.listFunctions(call).some((code) => !this.isSupplied(code))
  }

  /** The declarations of the numeric constants that some code names. */
  listConstants(code: IndexedLine[]): IndexedLine[] {
    const names = new Set(code.flatMap(({ words }) => words))
    const run = [...this.#setup].filter((line) => names.has(numericConstant.exec(line.code)?.[1] ?? ''))
    const outlined = Object.entries(this.#outlines).flatMap(([file, outline]) =>
      (outline?.constants ?? []).flatMap(
        ({ name, line }) => (names.has(name) && this.get({ file, line })) || [],
      ),
    )
    return [...new Set([...run, ...outlined])].filter((line) => !code.includes(line))
  }

  #listSetup(executed: CodeLine[]): IndexedLine[][] {
    const ran = this.expand(executed)
    const isSetup = (line: IndexedLine) => {
      const around = this.#listAround(line).findLast(({ first, last }) => first < last)
      if (around === undefined) return ran.has(line)
      return executed.some(
        (other) => other.file === line.file && around.first < other.line && other.line < around.last,
      )
    }
    const ranges: IndexedLine[][] = []
    for (const line of this.lines.filter(isSetup)) {
      const range = ranges.at(-1)
      if (range && range.at(-1) === this.get({ file: line.file, line: line.line - 1 })) range.push(line)
      else if (line.code) ranges.push([line])
    }
    return ranges.filter((range) => range.some((line) => ran.has(line)))
  }

  /** The handler or helper that a line is part of, with its callbacks. A function that sets up the handlers is too wide. */
  findFunction(line: IndexedLine): IndexedLine[] {
    const around = this.#listAround(line)
    const innermost = around.at(-1)
    if (innermost === undefined) return [line]
    return this.#functions.getOrInsertComputed(innermost, () => {
      const all = this.#byFile.get(line.file) ?? []
      const isHandler = ({ first, last }: LineRange) =>
        !all.slice(first, last).some((other) => this.#setup.has(other))
      const { first, last } = around.find(isHandler) ?? innermost
      return all.slice(first - 1, last)
    })
  }

  /** The functions around a line, from the outermost to the innermost. */
  #listAround({ file, line }: CodeLine): LineRange[] {
    return this.#outlines[file]?.functions.filter(({ first, last }) => first <= line && line <= last) ?? []
  }

  listNames(executed: CodeLine[]): Set<string> {
    return new Set([...this.expand(executed)].flatMap(({ words }) => words))
  }
}

/** The parts of an executed line that didn't start, such as the `return` after a false condition. */
function listUnstartedParts(
  { line, statements = [] }: ExecutedLine,
  outline: SourceOutline | undefined,
): ColumnRange[] {
  const started = statements.filter(({ hasStarted }) => hasStarted).map(({ column }) => column)
  const ranges = outline?.statements.filter((other) => other.line === line) ?? []
  return statements.flatMap(({ column, isOperand }) => {
    // An operand that starts with a parenthesis is counted at its first part.
    const range = isOperand
      ? maxBy(
          ranges.filter((other) => other.isOperand && other.from <= column && column < other.to),
          ({ from }) => from,
        )
      : ranges.find(({ from }) => from === column)
    // A callback runs without the statement around it, which registered it.
    if (!range || started.some((other) => range.from <= other && other < range.to)) return []
    const mayHaveResumed = range.canResume && started.every((other) => other > column)
    return mayHaveResumed ? [] : { from: range.from, to: range.to }
  })
}

/** The parts that didn't run, of a line that ran in a call. They may overlap. */
export function listSkippedRanges(
  { file, line }: CodeLine,
  { lines, continuationLines = [] }: RecordedCall,
  outlines: RecordedCode['outlines'],
): ColumnRange[] {
  const isHere = (other: CodeLine) => other.file === file && other.line === line
  const executed = lines.find(isHere)
  if (executed) return listUnstartedParts(executed, outlines[file])
  // If an operand had started on a later line of a statement, that line would be among the executed ones.
  const mayHaveResumed = !lines.some((other) => other.file === file && other.line < line)
  const parts = continuationLines.some(isHere) ? (outlines[file]?.statements ?? []) : []
  return parts
    .filter((part) => part.line === line && part.isOperand && !(part.canResume && mayHaveResumed))
    .map(({ from, to }) => ({ from, to }))
}

/** Whether the code at a position is on a line that ran in a call, outside the parts that didn't. */
export function hasRunAt(
  { line, column }: SourcePosition,
  file: string,
  call: RecordedCall,
  recording: RecordedCode,
): boolean {
  const ran = [...call.lines, ...(call.continuationLines ?? [])]
  return (
    ran.some((other) => other.file === file && other.line === line) &&
    !listSkippedRanges({ file, line }, call, recording.outlines).some(
      ({ from, to }) => from <= column && column < to,
    )
  )
}

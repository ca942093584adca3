import type { CodeLine, CodeStep, SourceOutlines } from '../../../runtime/program/code-recording.ts'

// The recording doesn't always say which line touched a variable, so this searches the text. A match only orders the
// variables, places their values and the cursor, and helps to choose the first event to show.

type Sources = { [file: string]: string[] }

const stringsAndComments = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|\/\/.*|\/\*.*?\*\//g
const accessors = String.raw`(?:!?\??\.#?[\w$]+|!?\[[^\]]*\]|\([^()]*\))*!?`
const assignment = String.raw`\s*(?:\+\+|--|(?:[-+*/%|&^]|\*\*|\|\||&&|\?\?)?=(?![=>]))`
const mutatingCall = String.raw`\??\.(?:add|set|delete|clear|push|pop|shift|unshift|splice|sort|reverse|fill)\(`

export function splitSources({ sources }: { sources: { [file: string]: string } }): Sources {
  return Object.fromEntries(Object.entries(sources).map(([file, text]) => [file, text.trimEnd().split('\n')]))
}

/** The line of `step` that has a one-time timer, unless several do. */
export function findTimerLine(sources: Sources, step: CodeStep): CodeLine | undefined {
  const lines = step.lines.filter((line) => /(\.after|\bsetTimeout)\(/.test(readCode(sources, line)))
  return lines.length === 1 ? lines[0] : undefined
}

export function startsTimer(sources: Sources, step: CodeStep): boolean {
  return step.lines.some((line) =>
    /(\.after|\.every|\bsetTimeout|\bsetInterval)\(/.test(readCode(sources, line)),
  )
}

/** Whether a line has a condition or a loop. */
export function isDecision(sources: Sources, line: CodeLine): boolean {
  return /\b(if|for|while|switch)\s*\(|\s(\?|[<>]=?|[!=]==?)\s/.test(readCode(sources, line))
}

/** The lines that may change a variable, whether or not they ran. */
export function listMutatingLines(sources: Sources, name: string): CodeLine[] {
  const pattern = new RegExp(matchMutation(matchVariable(name)))
  return listAllLines(sources).filter((line) => pattern.test(readCode(sources, line)))
}

/**
 * Returns a test for whether the lines that ran in `step` mention a variable. A statement that spans lines is recorded
 * only on its first, so pass `outlines` to search the rest of it too.
 */
export function createMentionTest(
  sources: Sources,
  step: Pick<CodeStep, 'lines'> | undefined,
  outlines?: SourceOutlines,
): (name: string) => boolean {
  const text = readStatements(sources, step?.lines ?? [], outlines)
  return (name) => new RegExp(matchVariable(name)).test(text)
}

/** Whether the lines may copy data out of a variable. Adding to it or testing it for a member doesn't. */
export function readsContents(
  sources: Sources,
  lines: CodeLine[],
  name: string,
  outlines?: SourceOutlines,
): boolean {
  const otherUse = String.raw`${assignment}|\??\.(?:has|includes|add|set|push|delete|clear|size|length)\b`
  return new RegExp(`${matchVariable(name)}(?!${otherUse})`).test(readStatements(sources, lines, outlines))
}

function readStatements(sources: Sources, lines: CodeLine[], outlines: SourceOutlines | undefined): string {
  const readStatement = ({ file, line }: CodeLine) => {
    const statements = outlines?.[file]?.statements ?? []
    if (!statements.some((other) => other.line === line && other.to === Infinity))
      return readCode(sources, { file, line })
    const next = Math.min(...statements.map((other) => other.line).filter((start) => start > line))
    return sources[file]
      ?.slice(line - 1, next - 1)
      .join('\n')
      .replace(stringsAndComments, '')
  }
  return lines.map(readStatement).join('\n')
}

/** The first line that ran in `step` and mentions a variable. */
export function findMention(sources: Sources, step: CodeStep, name: string): CodeLine | undefined {
  const pattern = new RegExp(matchVariable(name))
  return step.lines.find((line) => pattern.test(readCode(sources, line)))
}

/** The line that most likely made the step's change to a variable. For a new variable, that's its declaration. */
export function findChangingLine(sources: Sources, step: CodeStep, name: string): CodeLine | undefined {
  const changes = step.changes.filter(({ path }) => path[0] === name)
  const variable = matchVariable(name)
  const find = (lines: CodeLine[], source: string) => {
    const pattern = new RegExp(source)
    return lines.find((line) => pattern.test(readCode(sources, line)))
  }
  if (changes.some(({ path, from }) => path.length === 1 && from === undefined)) {
    const declaration = String.raw`(?:\b(?:const|let|var)\s+(?:[[{][^=]*)?|,\s*|^\s*)${variable}\s*(?:[:,;}\]]|=(?![=>])|$)`
    // A declaration that spans lines is recorded only on its first.
    const line =
      find(step.lines, String.raw`(?=.*\b(?:const|let|var)\s).*?${declaration}`) ??
      find(step.lines, String.raw`\bnew\s+${variable}`) ??
      find(listAllLines(sources), declaration)
    if (line) return line
  }
  // Methods reach an instance's fields through `this`, without naming the variable.
  const fields = new Set(changes.flatMap(({ path }) => path.slice(1, 2)))
  const field = String.raw`\bthis\.(?:${[...fields].map(escapePattern).join('|')})(?![\w$])`
  return (
    find(step.lines, matchMutation(variable)) ??
    find(step.lines, matchMutation(field)) ??
    find(step.lines, variable) ??
    find(step.lines, field)
  )
}

export function listAllLines(sources: Sources): CodeLine[] {
  return Object.entries(sources).flatMap(([file, lines]) =>
    lines.map((_, index) => ({ file, line: index + 1 })),
  )
}

function readCode(sources: Sources, { file, line }: CodeLine): string {
  return (sources[file]?.[line - 1] ?? '').replace(stringsAndComments, '')
}

/** Skips properties of the same name. The recorder numbers variables that share a name, as in `seen (2)`. */
function matchVariable(name: string): string {
  return String.raw`(?<![\w$#]|(?<!\.\.)\.)${escapePattern(name.replace(/ \(\d+\)$/, ''))}(?![\w$])`
}

function matchMutation(target: string): string {
  return String.raw`(?:\+\+|--|\bdelete\s+)${target}|${target}${accessors}(?:${assignment}|${mutatingCall})`
}

function escapePattern(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
}

import { Instrumenter } from '@stryker-mutator/instrumenter'

/** `code` is the line where the edit starts, and `source` the whole edited program. */
export type Mutant = { code: string; edit: string; source: string }

type Edit = { start: number; end: number; replacement: string }

/** Lists the programs that differ from `source` by one edit, in source order. */
export async function listMutants(source: string): Promise<Mutant[]> {
  const edits = [...(await findStrykerEdits(source)), ...findDeletions(source)]
  const mutants = edits
    .toSorted((a, b) => a.start - b.start)
    .map(({ start, end, replacement }) => ({
      code: source.slice(source.lastIndexOf('\n', start) + 1, source.indexOf('\n', start)).trim(),
      edit: `${abbreviate(source.slice(start, end))} → ${abbreviate(replacement)}`,
      source: source.slice(0, start) + replacement + source.slice(end),
    }))
  return [...new Map(mutants.map((mutant) => [mutant.source, mutant])).values()]
}

async function findStrykerEdits(source: string): Promise<Edit[]> {
  const logger = { debug() {}, info() {}, isDebugEnabled: () => false }
  const { mutants } = await new Instrumenter(logger as never).instrument(
    [{ name: 'solution.ts', content: source, mutate: true }],
    // Edited literals mostly rename a message type or empty a reply, which the first request exposes.
    {
      plugins: null,
      ignorers: [],
      legacyDecorators: false,
      excludedMutations: ['StringLiteral', 'ObjectLiteral', 'ArrayDeclaration'],
    },
  )
  const lineStarts = [...source.matchAll(/^/gm)].map(({ index }) => index)
  const toOffset = ({ line, column }: { line: number; column: number }) => (lineStarts[line] ?? 0) + column
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location, mutatorName, replacement }) => ({
      start: toOffset(location.start),
      end: toOffset(location.end),
      // Swapping `&&` and `||` changes precedence, which could regroup the enclosing expression.
      replacement: mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement,
    }))
}

/** Stryker only empties whole blocks, but learners forget single calls and assignments. */
function findDeletions(source: string): Edit[] {
  const statement = /(?<=[^,(=>?:&|\s]\s*\n +)[\w.?]+(\(.*\)| [+-]?= .*[\w)\]]|\+\+)$/gm
  return [...source.matchAll(statement)].map(({ 0: text, index }) => ({
    start: index,
    end: index + text.length,
    replacement: ';',
  }))
}

function abbreviate(code: string): string {
  const line = code.replace(/\s+/g, ' ')
  return line.length > 60 ? `${line.slice(0, 59)}…` : line
}

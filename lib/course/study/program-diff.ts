import { structuredPatch } from 'diff'

export type DiffLine = { kind: 'removed' | 'added' | 'unchanged'; code: string }

/** Neighboring changes, and the unchanged lines around them. */
export type DiffHunk = DiffLine[]

const kindsByPrefix: Record<string, DiffLine['kind']> = { '-': 'removed', '+': 'added', ' ': 'unchanged' }

/** Compares a buggy program with its repair. Each opens with a comment about itself, which isn't part of the fix. */
export function diffPrograms(buggy: string, repaired: string): DiffHunk[] {
  const hunks = findHunks(buggy, repaired, 2)
  // If the fix only adds lines, the mistake is in the unchanged code, so show about a handler's worth of it.
  return hasRemovedLines(hunks) ? hunks : findHunks(buggy, repaired, 10)
}

export const hasRemovedLines = (hunks: DiffHunk[]) => hunks.flat().some(({ kind }) => kind === 'removed')

function findHunks(buggy: string, repaired: string, context: number): DiffHunk[] {
  const { hunks } = structuredPatch('', '', stripHeader(buggy), stripHeader(repaired), '', '', { context })
  return hunks.map(({ lines }) =>
    lines.flatMap((line) => {
      const kind = kindsByPrefix[line.charAt(0)]
      return kind ? { kind, code: line.slice(1).trimEnd().replaceAll('\t', '  ') } : []
    }),
  )
}

const stripHeader = (source: string) => source.replace(/^(\/\*\*.*?\*\/|\/\/[^\n]*)\s*/s, '')

import { formatFullList } from '../../../common/format.ts'
import { broadcastLoad } from '../../../demos/compare/own-broadcasts.ts'
import { crdtLoad } from '../../../demos/compare/own-crdts.ts'
import { listOwnRows, type OwnComparison, type OwnProgramRow } from '../../../demos/compare/own-programs.ts'
import { type OwnProgramProblem, ownSeedCount } from '../../../demos/compare/own-runs.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { hardWrap, padEnd, wrap } from '../../format/text.ts'
import { adviseOnBroadcasts, adviseOnCrdts, type DesignAdvice } from './design-advice.ts'

export const designQuestion = 'Which design should I use?'

/** Answers `designQuestion` from the measurements of the learner's programs. */
export function renderDesignGuide(comparison: OwnComparison, style: RenderOptions): string[] {
  const { width, paint } = style
  const { broadcasts, crdts, escrow } = comparison
  const renderSection = (title: string, advice: DesignAdvice[], fallback: string) => [
    ...wrap(paint('title', title), width),
    ...(advice.length === 0 ? wrap(fallback, width) : renderAdvice(advice, style)),
    '',
  ]
  const problems = renderProblems(listOwnRows(comparison), style)
  return [
    ...problems,
    ...(problems.length === 0 ? [] : ['']),
    ...renderSection(
      `To spread values (${broadcastLoad.side ** 2} nodes, ${1000 / broadcastLoad.everyMs} values/s, ${broadcastLoad.latencyMs} ms per hop)`,
      adviseOnBroadcasts(comparison),
      broadcasts.length === 0
        ? "You haven't passed a broadcast task yet."
        : 'None of your broadcasts could be measured.',
    ),
    ...renderSection(
      `To merge updates from both sides of a partition (${crdtLoad.nodes} replicas, ${1000 / crdtLoad.everyMs} updates/s)`,
      adviseOnCrdts(comparison),
      crdts.length + escrow.length === 0
        ? "You haven't passed a CRDT task yet. They start with 4.1."
        : 'None of your CRDTs did its job in these runs.',
    ),
    ...wrap(paint('quiet', caveat), width),
  ]
}

const caveat = `A time is the median for a value to reach every node: the mean of ${ownSeedCount} seeds, with their range if they differ. These are your programs as they are now, so the figures also depend on your gossip intervals and encodings.`

const problemTexts: Record<OwnProgramProblem, string> = {
  missing: 'the file is missing',
  'build-error': 'the program no longer builds',
  unfinished: 'the program crashed or hit a limit in a run without faults',
  'wrong-reads': "the program didn't return the expected results in a run without faults",
}

/** Names the programs that have no figures, and says why. */
export function renderProblems(rows: OwnProgramRow<unknown>[], { width, paint }: RenderOptions): string[] {
  return Object.entries(problemTexts).flatMap(([problem, text]) => {
    const tasks = rows.filter((row) => 'problem' in row && row.problem === problem).map(({ task }) => task)
    return tasks.length === 0
      ? []
      : wrap(`${paint('warn', `Not measured: ${formatFullList(tasks)}`)}, because ${text}.`, width)
  })
}

const gap = 2

/** A table whose cells wrap. Each row starts with a bullet, because rows take several lines. */
function renderAdvice(advice: DesignAdvice[], { width, paint, symbols }: RenderOptions): string[] {
  const free = width - 2 - 2 * gap
  const needWidth = Math.min(38, Math.round(0.3 * free))
  const useWidth = Math.min(24, Math.round(0.29 * free))
  const widths = [needWidth, useWidth, free - needWidth - useWidth]
  const renderRow = (marker: string, cells: string[]) => {
    const columns = widths.map((columnWidth, index) => hardWrap(cells[index] ?? '', columnWidth))
    return Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, line) => {
      const parts = columns.map((lines, index) => padEnd(lines[line] ?? '', widths[index] ?? 0))
      return `${line === 0 ? marker : ' '} ${parts.join(' '.repeat(gap))}`.trimEnd()
    })
  }
  return [
    ...renderRow(
      ' ',
      ['If you need', 'use your', 'In those runs'].map((heading) => paint('strong', heading)),
    ),
    ...advice.flatMap(({ need, use, measured }) =>
      renderRow(symbols.bullet, [need, paint('accent', use), measured]),
    ),
  ]
}

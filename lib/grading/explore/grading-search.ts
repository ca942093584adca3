import type { GradeEvent } from '../../report/grade-event.ts'
import type { SearchCoverage } from '../../report/report.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { RunEvaluation } from '../evaluate/evaluate.ts'
import type { GradingContext } from '../evaluate/fairness.ts'
import { canSearch, exploreSchedules, isExplorable } from './explore.ts'

/**
 * The second size is a fallback for programs with too many schedules. An effort of 300,000 takes about a second, and a
 * second message per link would slow grading by a second or two.
 */
const attempts = [
  { size: { nodes: 2, values: 2, faults: 1, messagesPerLink: 1 }, maxEffort: 220_000 },
  { size: { nodes: 2, values: 1, faults: 1, messagesPerLink: 1 }, maxEffort: 50_000 },
]

export type GradingSearchResult = SearchCoverage | { kind: 'counterexample'; evaluation: RunEvaluation }

/** Runs the short schedule search that is part of grading. Returns undefined if the task or the runner has none. */
export async function runGradingSearch(
  { task, grader, sandbox, onEvent }: GradingContext & { onEvent?: (event: GradeEvent) => void },
  program: Bundle,
): Promise<GradingSearchResult | undefined> {
  if (!grader.searchesWhileGrading || !isExplorable(grader) || !canSearch(sandbox)) return undefined
  onEvent?.({ kind: 'stage', stage: 'searching' })
  for (const { size, maxEffort } of attempts) {
    const search = await exploreSchedules({ task, grader, program, sandbox, size, maxEffort })
    switch (search.kind) {
      case 'counterexample':
        return search
      case 'aborted':
        return undefined
      case 'inconclusive':
        return { kind: 'too-heavy' }
      // Without a run to show, we can't tell a bug from a limit of the search.
      case 'error':
        return { kind: 'crashed', detail: search.detail }
      case 'holds':
        if (search.stats.isExhaustive)
          return { kind: 'exhaustive', ...size, schedules: search.stats.schedules }
    }
  }
  return { kind: 'too-many-schedules' }
}

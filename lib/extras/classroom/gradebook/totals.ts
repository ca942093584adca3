import type { Standing } from './overview.ts'

export type StandingCategory = 'passed' | 'failed' | 'missing' | 'ungraded'

export function classifyStanding(standing: Standing): StandingCategory {
  switch (standing.kind) {
    case 'graded':
      if (standing.report.verdict === 'inconclusive') return 'ungraded'
      return standing.report.verdict === 'passed' ? 'passed' : 'failed'
    case 'missing':
      return 'missing'
    case 'absent':
    case 'refused':
    case 'needs-go':
    case 'broke':
      return 'ungraded'
  }
}

/** Stars count only once the task is passed. */
export function countStars(standing: Standing): number {
  return standing.kind === 'graded' && standing.report.verdict === 'passed' ? standing.report.stars : 0
}

export function countStandings(standings: Standing[]): Record<StandingCategory | 'stars', number> {
  const totals = { passed: 0, failed: 0, missing: 0, ungraded: 0, stars: 0 }
  for (const standing of standings) {
    totals[classifyStanding(standing)]++
    totals.stars += countStars(standing)
  }
  return totals
}

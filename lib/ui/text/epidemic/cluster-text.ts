import { formatMetric, pluralize } from '../../../grading/checks/format.ts'

export function formatClusterSize({ nodes, crashed }: { nodes: number; crashed: number }): string {
  return `${pluralize(nodes, 'node')}${crashed === 0 ? '' : `, ${formatMetric(crashed)} of them crashed`}`
}

export function formatLossClause(loss: number): string {
  return loss === 0 ? '' : `; each message is lost with probability ${loss}`
}

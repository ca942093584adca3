import type { Schedules } from '../../../../lib/grade/grader.ts'
import { line } from '../../../../lib/scenario/topologies.ts'
import { broadcastSchedules } from '../../../usual-schedules.ts'
import { answerWithinMs, healWithinMs } from '../bounds.ts'

export const schedules: Schedules = {
  ...broadcastSchedules(line, healWithinMs),
  network: { latencyMs: 10, loses: true, cut: { ms: 10_000, oneWay: true, countsTries: true } },
  messages: 2,
  answerWithinMs,
}

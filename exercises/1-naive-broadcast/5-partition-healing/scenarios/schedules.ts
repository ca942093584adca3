import type { ScheduleSpace } from '#checks'
import { lineTopology } from '#scenarios'
import { broadcastSchedules } from '../../../shared-schedules.ts'
import { healWithinMs, replyWithinMs } from '../bounds.ts'

export const schedules: ScheduleSpace = {
  ...broadcastSchedules(lineTopology, healWithinMs),
  network: { latencyMs: 10, loses: true, cut: { ms: 10_000, oneWay: true, countsTries: true } },
  messages: 2,
  replyWithinMs,
}

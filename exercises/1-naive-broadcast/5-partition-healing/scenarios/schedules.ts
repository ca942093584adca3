import type { ScheduleSpace } from '#checks'
import { lineTopology } from '#scenarios'
import { broadcastSchedules } from '../../../shared-schedules.ts'
import { healWithinMs, replyWithinMs } from '../bounds.ts'

export const schedules: ScheduleSpace = {
  ...broadcastSchedules(lineTopology, healWithinMs),
  network: {
    latencyMs: 10,
    canDrop: true,
    partition: { durationMs: 10_000, oneWay: true, countsRetries: true },
  },
  maxMessagesPerLink: 2,
  replyWithinMs,
}

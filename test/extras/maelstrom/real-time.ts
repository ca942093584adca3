import type { RealTimeHost } from '../../../lib/extras/maelstrom/processes/real-time-run.ts'

export const realTime: RealTimeHost = {
  now: () => performance.now(),
  date: Date.now,
  onSpawn() {},
  onExit() {},
}

import type { RealTimeHost } from '../../lib/runtime/process/real-time-run.ts'

export const realTime: RealTimeHost = {
  now: () => performance.now(),
  date: Date.now,
  onSpawn() {},
  onExit() {},
}

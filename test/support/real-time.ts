import type { RealTime } from '../../lib/process/real-run.ts'

export const realTime: RealTime = { now: () => performance.now(), date: Date.now, started() {}, ended() {} }

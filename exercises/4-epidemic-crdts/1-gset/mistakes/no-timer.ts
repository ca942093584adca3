import type { Mistake } from '#checks'
import { detectMissingTimer, hasTimerSends } from '#mistakes'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'Nothing happens by itself',
  cause:
    'The replica gossips when something comes in, and only then. If that message is lost there is no other until somebody writes again.',
  fix: 'Gossip by the clock: node.every(200, …) tells the set again and again, for ever.',
  evidence: (run) => detectMissingTimer(run, { fanout: 1, intervalMs: 1000 }),
  isRefutedBy: hasTimerSends,
}

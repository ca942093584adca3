import type { Mistake } from '#checks'
import { detectMissingTimer, hasTimerSends } from '#mistakes'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'Nothing happens by itself',
  cause:
    'The replica gossips when something comes in, and only then. What went into a cut, or was lost on the way, is not told again.',
  fix: 'Gossip by the clock: node.every(200, …) tells both sets again and again, for ever.',
  evidence: (run) => detectMissingTimer(run, { fanout: 1, intervalMs: 1000 }),
  isRefutedBy: hasTimerSends,
}

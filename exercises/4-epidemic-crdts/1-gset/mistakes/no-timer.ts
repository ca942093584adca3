import type { Mistake } from '#checks'
import { detectMissingTimer, hasTimerSends } from '#mistakes'

export const noTimer: Mistake = {
  slug: 'no-timer',
  title: 'No periodic gossip',
  cause:
    "The replica gossips only when it receives an update, so a lost message isn't resent until the next write.",
  fix: 'Resend your whole state on a timer, such as every 200 ms.',
  evidence: (run) => detectMissingTimer(run, { fanout: 1, intervalMs: 1000 }),
  isRefutedBy: hasTimerSends,
}

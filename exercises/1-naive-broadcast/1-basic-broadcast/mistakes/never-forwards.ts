import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const neverForwards: Mistake = {
  slug: 'never-forwards',
  title: 'Values are never forwarded',
  cause: 'The node stores and acknowledges a value but never sends it to another node.',
  fix: 'Send each new value to every neighbor listed in the "topology" request.',
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}

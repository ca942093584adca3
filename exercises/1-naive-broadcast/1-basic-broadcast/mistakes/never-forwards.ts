import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const neverForwards: Mistake = {
  slug: 'never-forwards',
  title: 'Values stay where they were broadcast',
  cause: 'The node stores and acknowledges a value but tells no other node about it.',
  fix: 'When a value is new, send it to each of the neighbours that "topology" named for this node.',
  evidence: (run) => detectNoForwarding(run, workload),
  isRefutedBy: hasServerMessages,
}

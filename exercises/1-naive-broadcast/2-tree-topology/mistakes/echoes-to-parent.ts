import type { Mistake } from '#checks'
import { detectEchoToSender } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const echoesToParent: Mistake = {
  slug: 'echoes-to-parent',
  title: 'Values go back where they came from',
  cause:
    'A node passes a value to all its neighbours in the tree, and so also to the one that had just sent it.',
  fix: "Leave out the sender: it is src, on the handler's second parameter.",
  evidence: (run) => detectEchoToSender(run, workload),
}

import type { Mistake } from '#checks'
import { detectEchoToSender } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const echoesToSender: Mistake = {
  slug: 'echoes-to-sender',
  title: 'Values go back where they came from',
  cause:
    'A node passes a value to its neighbours in the tree, and the one that had just sent it is among them.',
  fix: "Leave out the sender, not the node at which the value started: it is src, on the handler's second parameter.",
  evidence: (run) => detectEchoToSender(run, workload),
}

import type { Mistake } from '#checks'
import { detectEchoToSender } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const echoesToParent: Mistake = {
  slug: 'echoes-to-parent',
  title: 'Values are echoed to the sender',
  cause: 'The node forwards a value to all its tree neighbors, including the one that sent it.',
  fix: "Skip the sender, which is src in the handler's second parameter.",
  evidence: (run) => detectEchoToSender(run, workload),
}

import type { Mistake } from '#checks'
import { detectEchoToSender } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const echoesToSender: Mistake = {
  slug: 'echoes-to-sender',
  title: 'Values are echoed to the sender',
  cause: 'A node forwards a value to all its tree neighbors, including the one that just sent it.',
  fix: "Skip the neighbor that sent you the value, which may not be its origin. That neighbor's ID is src in the handler's second parameter.",
  evidence: (run, finding) => (finding?.reason === 'duplicate-copy' ? detectEchoToSender(run, workload) : []),
}

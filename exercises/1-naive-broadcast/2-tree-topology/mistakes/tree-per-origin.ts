import type { Mistake } from '#checks'
import { detectTreePerOrigin } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const treePerOrigin: Mistake = {
  slug: 'tree-per-origin',
  title: 'A separate tree per origin',
  cause: "The tree is rooted at each value's origin, so values from different nodes use different trees.",
  fix: 'Choose one root from the topology and use that tree for every value. Values must travel up as well as down, so forward to the parent and the children, skipping the sender.',
  evidence: (run) => detectTreePerOrigin(run, workload),
}

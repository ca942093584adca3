import type { Mistake } from '#checks'
import { detectTreePerOrigin } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const treePerOrigin: Mistake = {
  slug: 'tree-per-origin',
  title: 'Each origin has a tree of its own',
  cause:
    'The tree is reckoned from the node at which a value starts, so values from different nodes cross different edges, and tree_info cannot name them.',
  fix: 'One tree serves all values. Wherever one starts, it goes up as well as down.',
  evidence: (run) => detectTreePerOrigin(run, workload),
}

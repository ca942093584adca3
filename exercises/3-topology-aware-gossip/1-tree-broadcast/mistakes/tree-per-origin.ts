import type { Mistake } from '#checks'
import { detectTreePerOrigin } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const treePerOrigin: Mistake = {
  slug: 'tree-per-origin',
  title: 'A different tree for each origin',
  cause:
    "The tree is computed from each value's origin, so different values use different edges and tree_info can't describe them all.",
  fix: 'Use one tree for all values. Forward each value to the parent as well as the children.',
  evidence: (run, finding) => (finding?.reason === 'off-tree-edge' ? detectTreePerOrigin(run, workload) : []),
}

import type { Mistake } from '#checks'
import { detectTreePerOrigin } from '#mistakes'
import { broadcastWorkload as workload } from '#scenarios'

export const treePerOrigin: Mistake = {
  slug: 'tree-per-origin',
  title: 'Each origin has a tree of its own',
  cause:
    'The tree is rooted at the node where a value starts, so values from different nodes cross different trees.',
  fix: 'Choose the root from the topology alone, once, and use the same tree for every value. One that starts in the middle must go up as well as down: pass it to all neighbours in the tree, parent and children, but the one it came from.',
  supersedes: ['inconsistent-trees'],
  evidence: (run) => detectTreePerOrigin(run, workload),
}

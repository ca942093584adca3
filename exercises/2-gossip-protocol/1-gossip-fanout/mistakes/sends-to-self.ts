import type { Mistake } from '#checks'
import { detectMessageToSelf } from '#mistakes'

export const sendsToSelf: Mistake = {
  slug: 'sends-to-self',
  title: 'A node gossips to itself',
  reasons: ['sent-to-self'],
  cause: 'The node samples from a list that includes its own ID, so some forwards are wasted.',
  fix: 'Sample from node.peers, which excludes the node itself, instead of node.nodeIds.',
  evidence: detectMessageToSelf,
}

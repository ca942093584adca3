import type { Mistake } from '#checks'
import { detectMessageToSelf } from '#mistakes'

export const sendsToSelf: Mistake = {
  slug: 'sends-to-self',
  title: 'A node gossips to itself',
  cause:
    'The node is in the list that it draws from, so a part of its waves is spent on telling itself what it knows.',
  fix: 'Draw from node.peers, which are all the others, and not from node.nodeIds.',
  evidence: detectMessageToSelf,
}

import type { Mistake } from '#checks'
import { detectMessageToSelf } from '#mistakes'

export const gossipsToSelf: Mistake = {
  slug: 'gossips-to-self',
  title: 'A node gossips to itself',
  cause:
    'The node is in the list that it draws its peers from, so a part of its messages is spent on telling itself what it knows.',
  fix: "Draw from topology[node.id], which does not hold the node's own id, or leave node.id out of the list you draw from.",
  evidence: detectMessageToSelf,
}

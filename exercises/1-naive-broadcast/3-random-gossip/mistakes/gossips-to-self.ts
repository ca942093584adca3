import type { Mistake } from '#checks'
import { detectMessageToSelf } from '#mistakes'

export const gossipsToSelf: Mistake = {
  slug: 'gossips-to-self',
  title: 'A node gossips to itself',
  cause: 'The node samples peers from a list that includes itself, which wastes some of its messages.',
  fix: 'Sample from topology[node.id], which excludes the node, or filter node.id out of your list.',
  evidence: detectMessageToSelf,
}

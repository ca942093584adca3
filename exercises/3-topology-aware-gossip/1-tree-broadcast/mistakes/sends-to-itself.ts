import type { Mistake } from '#checks'
import { detectMessageToSelf } from '#mistakes'

export const sendsToItself: Mistake = {
  slug: 'sends-to-itself',
  title: 'A node is its own neighbour',
  cause:
    'A node counts itself among its neighbours. Often that comes from taking 2i and 2i + 1 for the children of place i: counted from 0, place 0 is then its own child.',
  fix: 'Counting from 0, the children of place i are 2i + 1 and 2i + 2, and the parent is ⌊(i − 1) / 2⌋.',
  evidence: detectMessageToSelf,
}

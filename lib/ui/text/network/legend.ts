import stringWidth from 'string-width'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import type { Symbols } from '../symbols.ts'
import type { NodeMarker } from './network.ts'

/** What is to be seen on an edge besides who used it. */
export type EdgeMarker = 'unsent' | 'lost' | 'cut' | 'stray' | 'flying'

/** What the signs in a picture mean, those that say most first, and as many as have room. */
export function renderNetworkLegend(
  seen: ReadonlySet<NodeMarker | EdgeMarker>,
  { symbols, paint, width }: RenderOptions,
): string {
  const order = Object.keys(meanings) as (NodeMarker | EdgeMarker)[]
  let line = ''
  for (const sign of order.filter((one) => seen.has(one))) {
    const entry = `${paint(markerTones[sign], signOf(sign, symbols))} ${paint('quiet', meanings[sign])}`
    const longer = line === '' ? entry : `${line}  ${entry}`
    if (stringWidth(longer) <= width) line = longer
  }
  return line
}

function signOf(sign: NodeMarker | EdgeMarker, { network }: Symbols): string {
  return sign === 'flying' ? network.arrowheads.right : network[sign]
}

export const markerTones: { [sign in NodeMarker | EdgeMarker]: Tone } = {
  ...{ origin: 'accent', fresh: 'fresh', knows: 'accent', waits: 'quiet' },
  ...{ never: 'bad', forgot: 'bad', down: 'bad', still: 'warn' },
  ...{ unsent: 'bad', lost: 'bad', cut: 'warn', stray: 'accent', flying: 'warn' },
}

const meanings: { [sign in NodeMarker | EdgeMarker]: string } = {
  ...{
    never: 'never learns it',
    unsent: 'never sent',
    stray: 'sent to no neighbour',
    lost: 'lost',
    cut: 'cut',
    down: 'down',
  },
  ...{ forgot: 'has it no more', still: 'stands still', flying: 'under way', fresh: 'just learned' },
  ...{ origin: 'had it first', knows: 'knows it', waits: 'not yet' },
}

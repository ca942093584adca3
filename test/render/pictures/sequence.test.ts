import { expect, it } from 'vitest'
import { placeLifelines, renderEvent } from '../../../lib/render/pictures/explanation/sequence.ts'
import type { Arrow } from '../../../lib/report/explanation.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import { plainStyle } from '../style.ts'

it.each([
  [50, 3],
  [80, 2],
  [80, 3],
  [80, 5],
  [120, 4],
])(
  "shows a dropped message's direction, type and whole reason in %i columns, between any of %i nodes",
  (width, size) => {
    const style = plainStyle(width)
    const nodes = nodeIds(size)
    for (const from of nodes)
      for (const to of nodes.filter((node) => node !== from)) {
        const arrow: Arrow = {
          from,
          to,
          label: 'pull mask=65535 low=0 high=...',
          outcome: 'dropped',
          dropReason: 'too large: 1,402 bytes',
        }
        const text = renderEvent(
          { at: 0, kind: 'message', text: '', changes: [], arrow },
          placeLifelines(nodes, style),
          false,
          style,
        ).join('\n')
        expect(text).toContain(from < to ? '▶×│' : '│×◀')
        expect(text).toContain('pull')
        expect(text).toContain('(too large: 1,402 bytes)')
      }
  },
)

import { expect, it } from 'vitest'
import { ChangeTracker } from '../../../lib/simulator/node/change-tracker.ts'

it.each([
  [{ type: 'configure', fanout: 3 }, false],
  [{ type: 'gossip', messages: [7] }, false],
  [{ type: 'gossip', messages: [7, 3] }, true],
])('after a read of 7, %j needs another read: %s', (body, expected) => {
  const tracker = new ChangeTracker()
  tracker.recordRead({ messages: [7] })
  tracker.recordMessage(body)
  expect(tracker.mayHaveChanged).toBe(expected)
})

import { expect, it } from 'vitest'
import { createInbox } from '../../../lib/tui/app/inbox.ts'

it('delivers items in order', async () => {
  const inbox = createInbox<number>()
  const first = inbox.next()
  inbox.put(1)
  inbox.put(2)
  expect([await first, await inbox.next()]).toEqual([1, 2])
})

it("accepts an offer only while it's empty", async () => {
  const inbox = createInbox<string>()
  inbox.offer('edit')
  inbox.offer('quit')
  inbox.put('SIGTERM')
  expect([await inbox.next(), await inbox.next()]).toEqual(['edit', 'SIGTERM'])
})

it('waits for an item without removing it', async () => {
  const inbox = createInbox<number>()
  const waitForItem = inbox.waitForItem()
  inbox.put(1)
  await waitForItem
  expect(await inbox.next()).toBe(1)
})

import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { PrioritySemaphore } from '../../../lib/runtime/sandbox/priority-semaphore.ts'

it('limits concurrency and runs waiters in priority order', async () => {
  const semaphore = new PrioritySemaphore(2)
  const order: string[] = []
  let active = 0
  let maxActive = 0
  const run = (priority: number, name: string) =>
    semaphore.run(priority, async () => {
      order.push(name)
      maxActive = Math.max(maxActive, ++active)
      await setImmediate()
      active--
    })
  await Promise.all([run(1, 'b1'), run(1, 'b2'), run(2, 'c1'), run(1, 'b3'), run(0, 'a1'), run(1, 'b4')])
  expect(order).toEqual(['b1', 'b2', 'a1', 'b3', 'b4', 'c1'])
  expect(maxActive).toBe(2)
})

it('releases the permit when a task fails', async () => {
  const semaphore = new PrioritySemaphore(1)
  const failing = semaphore.run(0, () => Promise.reject(new Error('no')))
  const next = semaphore.run(1, async () => 'done')
  await expect(failing).rejects.toThrow('no')
  expect(await next).toBe('done')
})

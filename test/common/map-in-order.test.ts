import { expect, it } from 'vitest'
import { mapInOrder } from '../../lib/common/map-in-order.ts'

/** Async jobs that the test settles by hand. */
class ManualJobs {
  readonly started: string[] = []
  readonly #resolvers = new Map<string, { resolve: () => void; reject: (error: Error) => void }>()

  readonly start = async (name: string): Promise<string> => {
    this.started.push(name)
    await new Promise<void>((resolve, reject) => this.#resolvers.set(name, { resolve, reject }))
    return name
  }

  finish(name: string): void {
    this.#resolvers.get(name)?.resolve()
  }

  fail(name: string): void {
    this.#resolvers.get(name)?.reject(new Error(`${name} failed`))
  }
}

it('yields results in input order and limits the lookahead', async () => {
  const jobs = new ManualJobs()
  const results = mapInOrder(['a', 'b', 'c', 'd'], 2, jobs.start)
  const first = results.next()
  expect(jobs.started).toEqual(['a', 'b', 'c'])
  jobs.finish('c')
  jobs.finish('b')
  jobs.finish('a')
  expect((await first).value).toBe('a')
  expect((await results.next()).value).toBe('b')
  expect(jobs.started).toEqual(['a', 'b', 'c', 'd'])
  expect((await results.next()).value).toBe('c')
  jobs.finish('d')
  expect((await results.next()).value).toBe('d')
  expect((await results.next()).done).toBe(true)
})

it('rejects only when it reaches the failed item', async () => {
  const jobs = new ManualJobs()
  const results = mapInOrder(['a', 'b', 'c'], 2, jobs.start)
  const first = results.next()
  jobs.fail('c')
  jobs.fail('b')
  jobs.finish('a')
  expect((await first).value).toBe('a')
  await expect(results.next()).rejects.toThrow('b failed')
  expect((await results.next()).done).toBe(true)
})

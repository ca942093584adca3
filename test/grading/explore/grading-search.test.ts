import { expect, it } from 'vitest'
import grader from '../../../exercises/4-epidemic-crdts/2-twopset/grader.ts'
import { runGradingSearch } from '../../../lib/grading/explore/grading-search.ts'
import { seedToSearchSize } from '../../../lib/grading/explore/schedule-plan.ts'
import type { RunnerSearchResult } from '../../../lib/runtime/sandbox/search-in-runner.ts'
import { task } from '../../support/first-task.ts'
import { createFakeBundle } from '../../support/in-process-sandbox.ts'

const searched = (isExhaustive: boolean): RunnerSearchResult => ({
  kind: 'searched',
  stats: { schedules: 12, runs: 3, histories: 5, cost: 100, isExhaustive },
})

/** The sandbox's searches end with these results, in order. */
async function search(...results: RunnerSearchResult[]) {
  const seeds: number[] = []
  const result = await runGradingSearch(
    {
      task,
      grader,
      sandbox: {
        run: async () => {},
        async search(_, { config }) {
          seeds.push(config.plan.seed)
          return results.shift() as RunnerSearchResult
        },
      },
    },
    createFakeBundle('program'),
  )
  return { result, seeds }
}

it('claims neither a failure nor a proof if the search crashes', async () => {
  const { result } = await search({ kind: 'error', detail: 'it ran out of memory' })
  expect(result).toEqual({ kind: 'crashed', detail: 'it ran out of memory' })
})

it('claims neither a failure nor a proof if there are too many schedules', async () => {
  const { result } = await search(searched(false), searched(false))
  expect(result).toEqual({ kind: 'too-many-schedules' })
})

it('reports only the size that it finished', async () => {
  const { result } = await search(searched(false), searched(true))
  expect(result).toMatchObject({ kind: 'exhaustive', values: 1, schedules: 12 })
})

it('puts all of its bounds in the seed, so that a replay repeats the same search', async () => {
  const { seeds } = await search(searched(true))
  expect(seeds.map(seedToSearchSize)).toEqual([{ nodes: 2, values: 2, faults: 1, messagesPerLink: 1 }])
})

import { describe, expect, it } from 'vitest'
import { HistoryCache } from '../../../lib/simulator/model-checker/history-cache.ts'
import type { Schedule } from '../../../lib/simulator/model-checker/schedule.ts'
import {
  type CandidateSchedule,
  ModelChecker,
  type SearchStats,
} from '../../../lib/simulator/model-checker/search.ts'
import type { SearchConfig } from '../../../lib/simulator/model-checker/state-space.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { createInProcessProgram, type ProgramMain } from '../../support/in-process-program.ts'
import { createPlan, simulateProgram } from '../../support/run.ts'
import { confirmsAnything, gossiper } from './gossipers.ts'

const roughNetwork = { latencyMs: 10, loses: true, doubles: true, lateMs: 200, cut: { ms: 1000 } } as const

describe('a search of all schedules', () => {
  it('ends when its effort is used up, and says so', () => {
    const { figures } = search(gossiper, settingOf({ nodes: 2, values: 2, faults: 1 }), 1000)
    expect(figures.isExhaustive).toBe(false)
  })

  it('copes with a timer that ticks every millisecond', () => {
    const ticking: ProgramMain = (node) => void node.every(1, () => {})
    const setting = {
      ...settingOf({ nodes: 2, values: 0, faults: 1 }),
      network: { latencyMs: 10, loses: true as const },
    }
    expect(search(ticking, setting).figures).toMatchObject({ isExhaustive: true, schedules: 1 })
  })

  it('finds the two faults by which a confirmation without a number loses a value', () => {
    const setting = settingOf({ nodes: 2, values: 2, faults: 2 })
    const isLost = ({ requestNodes, schedule }: CandidateSchedule) =>
      !isEverywhere(confirmsAnything, scheduled(requestNodes, schedule, 2))
    const { deliveryDelays } = firstEnding(confirmsAnything, setting, isLost).schedule
    // One confirmation comes twice, and the message that the second is taken to confirm is lost.
    expect(Object.entries(deliveryDelays).map(([name, delays]) => [name, delays.length])).toEqual([
      ['n2>n1#1', 2],
      ['n1>n2#2', 0],
    ])
  })
})

type Size = { nodes: number; values: number; faults: number }

function settingOf({ nodes, values, faults }: Size): SearchConfig {
  return {
    plan: createPlan({ nodes: named(nodes) }),
    ...{ network: roughNetwork, requests: requests.slice(0, values), maxFaults: faults },
    ...{ maxMessagesPerLink: 2, settleMs: 5000, replyWithinMs: 100 },
  }
}

const requests = ['a', 'b', 'c'].map((message) => ({ type: 'broadcast', message }))
const named = (nodes: number) => ['n1', 'n2', 'n3'].slice(0, nodes)

function search(
  main: ProgramMain,
  setting: SearchConfig,
  most = 1e9,
): { figures: SearchStats; endings: CandidateSchedule[] } {
  const endings: CandidateSchedule[] = []
  const listener = { onCandidate: (ending: CandidateSchedule) => void endings.push(ending), onProgress() {} }
  const histories = new HistoryCache(setting.plan, createInProcessProgram(main))
  return { figures: new ModelChecker(setting, most, histories, listener).run(), endings }
}

/** Ends the search there. */
function firstEnding(
  main: ProgramMain,
  setting: SearchConfig,
  isMeant: (ending: CandidateSchedule) => boolean,
): CandidateSchedule {
  const histories = new HistoryCache(setting.plan, createInProcessProgram(main))
  const ended = (ending: CandidateSchedule) => {
    if (isMeant(ending)) throw ending
  }
  try {
    new ModelChecker(setting, 1e9, histories, { onCandidate: ended, onProgress() {} }).run()
  } catch (found) {
    return found as CandidateSchedule
  }
  throw new Error('no schedule ends so')
}

function scheduled(
  at: string[],
  { requestTimes, deliveryDelays, partitions }: Schedule,
  nodes: number,
): Partial<Plan> {
  return {
    nodes: named(nodes),
    fates: deliveryDelays,
    faults: partitions.map((cut) => ({ kind: 'partition', name: 'cut', ...cut })),
    operations: at.map((node, request) => ({
      ...{ at: requestTimes[request] as number, client: `c${request + 1}`, node },
      body: requests[request] as (typeof requests)[number],
    })),
  }
}

function isEverywhere(main: ProgramMain, plan: Partial<Plan>): boolean {
  const { replicaState, liveNodes } = simulateProgram(main, plan).index
  return [...replicaState.values()].every(({ holders }) => holders.size === liveNodes.size)
}

import { describe, expect, it } from 'vitest'
import type { Setting } from '../../lib/explore/choices.ts'
import { Histories } from '../../lib/explore/histories.ts'
import type { Schedule } from '../../lib/explore/schedule.ts'
import { type Ending, type Figures, Search } from '../../lib/explore/search.ts'
import type { Plan } from '../../lib/trace/plan.ts'
import { type Main, plainProgram } from '../support/plain-program.ts'
import { planned, run } from '../support/run.ts'
import { confirmsAnything, gossiper } from './gossipers.ts'

const roughNetwork = { latencyMs: 10, loses: true, doubles: true, lateMs: 200, cut: { ms: 1000 } } as const

describe('a search of all schedules', () => {
  it('ends when its effort is used up, and says so', () => {
    const { figures } = search(gossiper, settingOf({ nodes: 2, values: 2, faults: 1 }), 1000)
    expect(figures.isWhole).toBe(false)
  })

  it('copes with a timer that ticks every millisecond', () => {
    const ticking: Main = (node) => void node.every(1, () => {})
    const setting = {
      ...settingOf({ nodes: 2, values: 0, faults: 1 }),
      network: { latencyMs: 10, loses: true as const },
    }
    expect(search(ticking, setting).figures).toMatchObject({ isWhole: true, schedules: 1 })
  })

  it('finds the two faults by which a confirmation without a number loses a value', () => {
    const setting = settingOf({ nodes: 2, values: 2, faults: 2 })
    const isLost = ({ at, schedule }: Ending) => !isEverywhere(confirmsAnything, scheduled(at, schedule, 2))
    const { fates } = firstEnding(confirmsAnything, setting, isLost).schedule
    // One confirmation comes twice, and the message that the second is taken to confirm is lost.
    expect(Object.entries(fates).map(([name, delays]) => [name, delays.length])).toEqual([
      ['n2>n1#1', 2],
      ['n1>n2#2', 0],
    ])
  })
})

type Size = { nodes: number; values: number; faults: number }

function settingOf({ nodes, values, faults }: Size): Setting {
  return {
    plan: planned({ nodes: named(nodes) }),
    ...{ network: roughNetwork, requests: requests.slice(0, values), faults },
    ...{ messages: 2, settleMs: 5000, answerWithinMs: 100 },
  }
}

const requests = ['a', 'b', 'c'].map((message) => ({ type: 'broadcast', message }))
const named = (nodes: number) => ['n1', 'n2', 'n3'].slice(0, nodes)

function search(main: Main, setting: Setting, most = 1e9): { figures: Figures; endings: Ending[] } {
  const endings: Ending[] = []
  const listener = { ended: (ending: Ending) => void endings.push(ending), goesOn() {} }
  const histories = new Histories(setting.plan, plainProgram(main))
  return { figures: new Search(setting, most, histories, listener).run(), endings }
}

/** Ends the search there. */
function firstEnding(main: Main, setting: Setting, isMeant: (ending: Ending) => boolean): Ending {
  const histories = new Histories(setting.plan, plainProgram(main))
  const ended = (ending: Ending) => {
    if (isMeant(ending)) throw ending
  }
  try {
    new Search(setting, 1e9, histories, { ended, goesOn() {} }).run()
  } catch (found) {
    return found as Ending
  }
  throw new Error('no schedule ends so')
}

function scheduled(at: string[], { askedAt, fates, cuts }: Schedule, nodes: number): Partial<Plan> {
  return {
    nodes: named(nodes),
    fates,
    faults: cuts.map((cut) => ({ kind: 'partition', name: 'cut', ...cut })),
    operations: at.map((node, request) => ({
      ...{ at: askedAt[request] as number, client: `c${request + 1}`, node },
      body: requests[request] as (typeof requests)[number],
    })),
  }
}

function isEverywhere(main: Main, plan: Partial<Plan>): boolean {
  const { knowledge, live } = run(main, plan).facts
  return [...knowledge.values()].every(({ holders }) => holders.size === live.size)
}

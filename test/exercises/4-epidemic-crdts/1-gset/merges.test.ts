import { describe, expect, it } from 'vitest'
import { workload } from '../../../../exercises/4-epidemic-crdts/1-gset/bounds.ts'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { checkAckedWritesVisible } from '../../../../lib/grading/checks/values/acked-writes.ts'
import { checkNewCount, findMerges } from '../../../../lib/grading/checks/values/merges.ts'
import { checkNoLostValues, checkNoPhantoms } from '../../../../lib/grading/checks/values/set-workload.ts'
import { elementsObserver as observe } from '../../../../lib/grading/scenarios/replicas.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { simulateProgram } from '../../../support/run.ts'
import { createEvidenceFinder, detectMistakes } from '../../../support/task-grading.ts'

const evidence = createEvidenceFinder(grader)

/** How a keeper of sets differs from a right one. */
type Habits = {
  merges?: (mine: Value[], theirs: Value[]) => Value[]
  counts?: (before: Value[], theirs: Value[], after: Value[]) => number
  gossips?: (held: Value[], added: Value[]) => Value[]
}

const union = (mine: Value[], theirs: Value[]) => [...new Set([...mine, ...theirs])]

function keeper({ merges = union, counts, gossips }: Habits = {}) {
  return (node: Node) => {
    let held: Value[] = []
    const added: Value[] = []
    node.on('add', ({ element }) => {
      held = union(held, [element])
      added.push(element)
      return { type: 'add_ok' }
    })
    node.on('merge', ({ elements }) => {
      const before = held
      held = merges(held, elements)
      const fresh = held.length - before.length
      return { type: 'merge_ok', new_count: counts?.(before, elements, held) ?? fresh }
    })
    node.on('read', () => ({ type: 'read_ok', elements: held }))
    node.every(100, () => {
      const told = gossips?.(held, added) ?? []
      if (told.length > 0) for (const peer of node.peers) node.send(peer, { type: 'merge', elements: told })
    })
  }
}

const add = (at: number, element: Value): PlannedOperation => ({
  ...{ at, client: `c${at}`, node: 'n1' },
  body: { type: 'add', element },
})
const merge = (at: number, ...elements: Value[]): PlannedOperation => ({
  ...{ at, client: `c${at}`, node: 'n1' },
  body: { type: 'merge', elements },
})

/** x is added; then [x, y] is merged, then [z, z] and then [0, ""]. */
const story = [add(10, 'x'), merge(20, 'x', 'y'), merge(30, 'z', 'z'), merge(40, 0, '')]

function told(habits: Habits = {}, operations = story): Run {
  return simulateProgram(keeper(habits), { operations, contract: {}, observe, until: 2000 })
}

describe('merges', () => {
  it('are told with what was held before and after, and how much of it was new', () => {
    const merges = findMerges(told(), workload)
    expect(merges.map(({ newCount, reportedNewCount }) => [newCount, reportedNewCount])).toEqual([
      [1, 1],
      [1, 1],
      [2, 2],
    ])
    expect([...(merges[0]?.before ?? []), ...(merges[0]?.after ?? [])]).toEqual(['"x"', '"x"', '"y"'])
  })

  it('bring values in', () => {
    const ran = told()
    const { merge: _, ...withoutMerges } = workload
    expect(checkNoPhantoms(ran, workload)).toEqual({ kind: 'holds' })
    expect(expectFailure(checkNoPhantoms(ran, withoutMerges)).message).toContain(
      '"y", which nobody ever sent with "add"',
    )
    expect(checkAckedWritesVisible(ran, workload)).toEqual({ kind: 'holds' })
  })

  it('may be lost', () => {
    const gossiped = told({ gossips: (_, added) => added })
    expect(expectFailure(checkNoLostValues(gossiped, workload)).message).toContain('n2 does not know it')
    expect(checkNoLostValues(told({ gossips: (held) => held }), workload)).toEqual({ kind: 'holds' })
  })

  it('that are not taken in are told', () => {
    const ran = told({ merges: (mine) => mine })
    expect(expectFailure(checkAckedWritesVisible(ran, workload)).message).toBe(
      'At 20 ms c20 sent n1 a "merge" of ["x","y"], and got "merge_ok". From then on n1\'s "read" should show "y"; it showed ["x"].',
    )
  })
})

describe('counts', () => {
  it('of what was new are right', () => {
    expect(checkNewCount(told(), workload)).toEqual({ kind: 'holds' })
    expect(evidence('new-count-off', told())).toBeUndefined()
  })

  it.each<[string, Required<Habits>['counts'], string]>([
    ['of the list', (_, theirs) => theirs.length, 'the length of the list'],
    [
      'of the list without repetitions',
      (_, theirs) => new Set(theirs).size,
      'how many different elements the list has',
    ],
    ['of all that is held', (_before, _theirs, after) => after.length, 'all that it held afterwards'],
    ['of what is always new', () => 0, 'nothing, as one does who looks after the merge'],
    [
      'of repetitions',
      (before, theirs) => theirs.filter((value) => !before.includes(value)).length,
      'an element that stands in the list twice, twice',
    ],
  ])('%s are not, and are recognised', (_, counts, said) => {
    // Repeated once more, so that no rule is seen in one answer alone.
    const ran = told({ counts }, [...story, merge(50, 'u', 'u', 'x')])
    expect(checkNewCount(ran, workload).kind).toBe('fails')
    expect(evidence('new-count-off', ran)).toContain(`In every answer it counted ${said}.`)
  })

  it('say what was held and what came', () => {
    expect(expectFailure(checkNewCount(told({ counts: () => 7 }), workload)).message).toBe(
      'At 20 ms n1 held ["x"], and c20 sent it a "merge" of ["x","y"]. Of these 1 is new, so new_count should be 1; it was 7.',
    )
  })

  it('that follow no rule are given no name', () => {
    let calls = 0
    expect(evidence('new-count-off', told({ counts: () => 7 + calls++ }))).toBeUndefined()
  })
})

describe('the evidence', () => {
  const proved = (habits: Habits, operations?: PlannedOperation[]) => {
    // Most of these tell no other replica anything, which is a mistake of its own.
    return detectMistakes(grader, told(habits, operations)).filter((slug) => slug !== 'never-gossips')
  }

  it.each<[string, Habits, string[]]>([
    ['nothing of a union', {}, []],
    ['nothing of a union that is gossiped', { gossips: (held) => held }, []],
    ['a list', { merges: (mine, theirs) => [...mine, ...theirs] }, ['list-not-set', 'new-count-off']],
    ['a replacement', { merges: (_, theirs) => [...new Set(theirs)] }, ['replaces-on-merge']],
    [
      'truth taken for presence',
      { merges: (mine, theirs) => union(mine, theirs.filter(Boolean)) },
      ['loses-falsy-elements'],
    ],
    ['what is kept to itself', { gossips: (_, added) => added }, ['merge-not-gossiped']],
    ['nothing of who ignores merges', { merges: (mine) => mine }, []],
  ])('proves %s', (_, habits, slugs) => {
    expect(proved(habits)).toEqual(slugs)
  })

  it('proves an intersection where the two sets overlap', () => {
    const intersection = (mine: Value[], theirs: Value[]) => mine.filter((value) => theirs.includes(value))
    const overlapping = [add(10, 'x'), add(20, 'y'), merge(30, 'y', 'z')]
    expect(proved({ merges: intersection }, overlapping)).toEqual(['intersection'])
    expect(proved({ merges: intersection }, story.slice(0, 1))).toEqual([])
  })
})

import { describe, expect, it } from 'vitest'
import type { CheckResult } from '../../../../lib/grading/grade/report.ts'
import { buildExplanation } from '../../../../lib/ui/text/explanation/steps.ts'
import { buildNetworkView } from '../../../../lib/ui/text/network/network.ts'
import { broadcast, floodTrace, line } from '../flood.ts'

const network = buildNetworkView(
  floodTrace(line(3), [broadcast(1254, 'n1', 7), broadcast(2000, 'n3', 42)], {
    latency: { kind: 'constant', ms: 13 },
  }),
)

function why(message: string, chain: string[] = [], at?: number) {
  const check: CheckResult = {
    ...{ id: 'known', name: 'Known', required: true, status: 'failed', message, chain },
    ...(at !== undefined && { at }),
  }
  return buildExplanation(check, network)
}

const step = (sentence: string) => why('', [sentence]).steps[0]

describe('a step of why a check failed', () => {
  it('is at the moment of the event whose time its sentence rounds', () => {
    expect(step('n1 sent 7 to n2 at 1.25 s; it arrived at 1.27 s.')?.at).toBe(1267)
    expect(step('n2 sent 7 to n3 at 1.27 s; it arrived at 1.28 s.')?.at).toBe(1280)
  })

  it('is about a node of the run, and none that only a value names', () => {
    expect(step('c1 gave "x" as {"node":"n9"} to n2 at 1.25 s.')?.node).toBe('n2')
  })

  it('without a time is told with the one before', () => {
    const { steps } = why('', ['c1 sent 7 to n1 at 1.25 s.', 'n2 never sent it to n3.'])
    expect(steps.map(({ at }) => at)).toEqual([1254, 1254])
  })

  it.each([
    ['n2 never sent it to n3, its neighbour.', { from: 'n2', to: 'n3', unsent: true }],
    ['n2 did not send it to n3.', { from: 'n2', to: 'n3', unsent: true }],
    ['n2 sent 34 forwards. It sent 17 to n1, and none to n3.', { from: 'n2', to: 'n3', unsent: true }],
    ['n2 sent n3 nothing after that.', { from: 'n2', to: 'n3', unsent: true }],
    ['n1 sent 7 to n2 at 1.25 s.', { from: 'n1', to: 'n2', unsent: false }],
    ['It reached n2 at 1.27 s in a message from n1.', { from: 'n1', to: 'n2', unsent: false }],
    ['c1 sent 7 to n1 at 1.25 s.', undefined],
  ])('is about an edge: %s', (sentence, focus) => {
    expect(step(sentence)?.focus).toEqual(focus)
  })
})

describe('why a check failed', () => {
  it('is about the value that it names first, which no time or count is taken for', () => {
    expect(why('By 7 ms all 7 nodes should know 42, and 7 too.').value?.value).toBe(42)
    expect(why('Nothing was answered.').value).toBeUndefined()
  })

  it('is about the value that it names itself, rather than one in a message that it quotes', () => {
    const chain = ['n2 got a "merge" from n1: {"type":"merge","add_set":[7,"a…']
    expect(why('n2 showed 42 again.', chain).value?.value).toBe(42)
    expect(why('n2 got more.', chain).value?.value).toBe(7)
  })

  it('is about the value in the message that it speaks of, where it names none', () => {
    expect(why('At 1.25 s n1 sent a "broadcast" to n2.', [], 1254).value?.value).toBe(7)
  })

  it('is shown best by the step that tells who kept silent, when that has happened', () => {
    const chain = [
      'n1 sent 7 to n2 at 1.25 s; it arrived at 1.27 s.',
      'n2 never sent it to n3.',
      'n2 sent nothing.',
    ]
    expect(why('n3 does not know 7.', chain, 1254).violation).toMatchObject({ at: 1267, step: 1 })
  })

  it('ends where the check says that the run is wrong, at whoever did not send what was missing', () => {
    const { violation: end } = why('n3 does not know 7.', ['n2 never sent it to n3.'], 1280)
    expect(end).toMatchObject({ at: 1280, node: 'n2', focus: { from: 'n2', to: 'n3', unsent: true } })
  })
})

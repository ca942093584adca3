import { describe, expect, it } from 'vitest'
import { sortSteps } from '../../../lib/grading/checks/step-order.ts'
import { findCauseStep, type HandlerEffect, type Step, step } from '../../../lib/grading/checks/steps.ts'
import { placeEffects } from '../../../lib/grading/explain/place-effects.ts'
import type { SentMessage } from '../../../lib/simulator/trace/trace-index.ts'
import { sendOnceProgram } from '../../support/programs.ts'
import { broadcast, simulateProgram } from '../../support/run.ts'

const run = simulateProgram(sendOnceProgram, { nodes: ['n1', 'n2'], operations: [broadcast(100, 'n1', 7)] })
const message = run.messages()[0] as SentMessage
const [sent, received] = [step.sent(message), step.received(message)]
const effect: HandlerEffect = { kind: 'changed', node: 'n2', changes: [], omitted: 0 }
const place = (steps: Step[]) => placeEffects(steps, new Map([[sent, effect]]), run)

describe("a sent message's effect", () => {
  it('has the time of its arrival', () => {
    expect(place([sent])).toEqual([{ ...sent, effect: { ...effect, at: received.at } }])
  })

  it('comes after a step that happened while the message was in flight', () => {
    const between = step.note((sent.at + received.at) / 2, '', { node: 'n1' })
    const steps = place([sent, between])
    expect(steps).toMatchObject([sent, between, { eventId: received.eventId, at: received.at, effect }])
    expect(steps[0]?.effect).toBeUndefined()
    expect(findCauseStep(steps)).toMatchObject(between)
  })
})

it('orders the events of one instant as the trace does', () => {
  const steps = sortSteps([{ ...received, at: sent.at }, sent])
  expect(steps.map(({ kind }) => kind)).toEqual(['send', 'deliver'])
})

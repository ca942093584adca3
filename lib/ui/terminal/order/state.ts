import { createRng } from '../../../simulator/random.ts'
import {
  type CausalOrder,
  type OrderQuestion,
  pickOrderQuestion,
} from '../../../simulator/trace/causality.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'

/** Questions about which of two events of a run came first, one after the other. */
export type OrderState = {
  trace: Trace
  seed: number
  question: OrderQuestion
  /** What the learner said to it. */
  answer: CausalOrder | undefined
}

export type OrderAction = { kind: 'order-answer'; answer: CausalOrder } | { kind: 'order-next' }

/** Undefined where the run has nothing to ask about. */
export function openOrder(trace: Trace, seed = 1): OrderState | undefined {
  const question = pickOrderQuestion(trace.events, createRng(seed, 'order'))
  return question && { trace, seed, question, answer: undefined }
}

export function reduceOrder(state: OrderState, action: OrderAction): OrderState {
  switch (action.kind) {
    case 'order-answer':
      return { ...state, answer: action.answer }
    case 'order-next':
      return openOrder(state.trace, state.seed + 1) ?? state
  }
}

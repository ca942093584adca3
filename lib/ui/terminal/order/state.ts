import { createRng } from '../../../simulator/random.ts'
import {
  type CausalOrder,
  type OrderQuestion,
  pickOrderQuestion,
} from '../../../simulator/trace/causality.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'

export type OrderState = {
  trace: Trace
  seed: number
  question: OrderQuestion
  /** The learner's answer, which may be incorrect. */
  answer: CausalOrder | undefined
}

export type OrderAction = { kind: 'order-answer'; answer: CausalOrder } | { kind: 'order-next' }

/** Returns undefined if the run has too few messages for a question. */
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

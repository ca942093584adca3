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

/** Returns undefined if the run has too few messages for a question. */
export function openOrder(trace: Trace, seed = 1): OrderState | undefined {
  const question = pickOrderQuestion(trace.events, createRng(seed, 'order'))
  return question && { trace, seed, question, answer: undefined }
}

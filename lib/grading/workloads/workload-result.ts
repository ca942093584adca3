import type { Json } from '../../simulator/protocol/message.ts'

/** Undecided where there was nothing to judge. */
export type Validity = boolean | 'unknown'
/** `valid`, and what was counted, by the names that Maelstrom has for it, in our spelling. */
export type WorkloadResult = { valid: Validity; [name: string]: Json }

/** Why a test isn't valid: a sentence, the steps that led there, and when it began, in ms. */
export type TestFailureReason = { message: string; chain: string[]; at: number }

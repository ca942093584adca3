import type { Json } from '../protocol/message.ts'

/** Undecided where there was nothing to judge. */
export type Valid = boolean | 'unknown'
/** `valid`, and what was counted, by the names that Maelstrom has for it, in our spelling. */
export type WorkloadResult = { valid: Valid; [name: string]: Json }

/** Why a test isn't valid: a sentence, the steps that led there, and when it began, in ms. */
export type Reason = { message: string; chain: string[]; at: number }

import type { Json } from '../../../simulator/protocol/message.ts'

/** 'unknown' means that the history had too little to check. */
export type Validity = boolean | 'unknown'
/** A checker's verdict and statistics, using Maelstrom's field names in camelCase. */
export type WorkloadResult = { valid: Validity; [name: string]: Json }

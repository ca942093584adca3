import type { ReplySchemas } from '#checks'
import type { Contract, ObserverConfig } from '#trace'

export const contract: Contract = {
  write: { key: 'string', value: 'any' },
  kv_read: { key: 'string' },
  kv_merge: { entries: 'object' },
}

/** Reading a missing key returns error 20 instead. */
export const replySchemas: ReplySchemas = {
  write: { type: 'write_ok', fields: ['ts'] },
  kv_read: { type: 'kv_read_ok', fields: ['key', 'value', 'ts'] },
  kv_merge: { type: 'kv_merge_ok', fields: ['updated'] },
}

export function observeKeys(keys: string[]): ObserverConfig {
  return { request: { type: 'kv_read' }, reply: 'kv_read_ok', field: 'value', keys }
}

/** Nodes must reply from local state, without waiting for peers. */
export const replyWithinMs = 100

/** Measured from the last update or the last heal, whichever is later. */
export const convergeWithinMs = 5000

/** The largest clock offset, not counting clock jumps. */
export const maxSkewMs = 2000

/** How long message loss continues after the last update or heal. */
export const extraLossMs = 1000

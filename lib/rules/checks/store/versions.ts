import { type Body, isRecord, type Json } from '../../../simulator/protocol/message.ts'
import { isVersionVector, type VersionVector } from '../../../simulator/protocol/version-vector.ts'

/** How concurrent writes are resolved: version vectors or last write wins. */
export type ConflictMode = 'vv' | 'lww'

/** A version in a read reply. */
export type VersionedValue = { value: Json; vc: VersionVector }

/** The versions in a `vv_read` reply, or undefined if the reply is malformed. */
export function parseReadVersions(reply: Body | undefined): VersionedValue[] | undefined {
  const values = reply?.values
  if (reply?.type !== 'vv_read_ok' || !Array.isArray(values)) return undefined
  return values.every(isVersionedValue) ? (values as VersionedValue[]) : undefined
}

function isVersionedValue(item: Json): boolean {
  return isRecord(item) && 'value' in item && isVersionVector(item.vc)
}

import { getWritesByEntry } from '../../rules/checks/store/history.ts'
import { isLwwMode } from '../../rules/checks/store/write-order.ts'
import type { Body, Json, Value } from '../../simulator/protocol/message.ts'
import { createClockReader, getEpochMs } from '../../simulator/trace/index.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../propagation/network-view.ts'

/** Finds what decides a store's merges, for an observed entry or a client's write. */
type VersionReader = {
  ofEntry(change: { value: Value; version?: Json }): Json | undefined
  ofWrite(write: Operation, reply: Body | undefined): Json | undefined
}

/** In lww mode, timestamps decide, but replies have only vectors. The nearest thing that we see is the writer's clock. */
export function createVersionReader(network: NetworkView): VersionReader {
  if (!isLwwMode(network))
    return {
      ofEntry: ({ version }) => version,
      ofWrite: (_write, reply) => reply?.ts ?? reply?.vc,
    }
  const readClock = createClockReader(network.trace)
  function ofWrite({ node, sent }: Operation): number | undefined {
    const [arrival] = sent.deliveries
    return arrival && (Math.floor(readClock(node, arrival)) - getEpochMs(network.trace.plan)) / 1000
  }
  return {
    ofWrite,
    ofEntry({ value }) {
      const [write, ...others] = getWritesByEntry(network).get(value) ?? []
      return write && others.length === 0 ? ofWrite(write) : undefined
    },
  }
}

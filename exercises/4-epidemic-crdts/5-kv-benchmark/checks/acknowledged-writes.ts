import { type Finding, formatNumber, formatTime, formatValue, holds, type Run } from '#checks'
import { findStoreWrites, type StoreRequestTypes, type StoreWrite } from '#trace'
import { Holdings, showHeld } from './holdings.ts'

/** An acknowledged write shows at its node at once, and its `write_id` is its number among those that came there. */
export function writesTaken(run: Run, requests: StoreRequestTypes): Finding {
  const holdings = new Holdings(run)
  const numbers = new Map<string, number>()
  for (const write of findStoreWrites(run.index, requests)) {
    const place = (numbers.get(write.node) ?? 0) + 1
    numbers.set(write.node, place)
    const failure = misnumbered(write, place) ?? notShown(holdings, write)
    if (failure !== undefined) return failure
  }
  return holds
}

function misnumbered(
  { operation, node, text, received, acknowledged }: StoreWrite,
  place: number,
): Finding | undefined {
  const id = operation.reply?.body.write_id
  if (acknowledged === undefined || id === place) return undefined
  return {
    kind: 'fails',
    at: received.at,
    message: `At ${formatTime(received.at)} ${operation.client} wrote ${showHeld(text)} at ${node}. It was write ${formatNumber(place)} of those that clients brought to ${node}; its write_id was ${formatValue(id)}.`,
  }
}

function notShown(holdings: Holdings, { operation, node, key, text, received, acknowledged }: StoreWrite) {
  if (acknowledged === undefined || !holdings.keys.includes(key)) return undefined
  const before = holdings.at(node, key, received.id)
  const during = holdings
    .of(node, key)
    .filter(({ from }) => from.id > received.id && from.at <= acknowledged.at)
  // While the node took its time something else may have come, and won.
  const isOvertaken = acknowledged.at > received.at && during.length > 0
  if (before === text || isOvertaken || during.some((one) => one.text === text)) return undefined
  const finding: Finding = {
    kind: 'fails',
    at: acknowledged.at,
    message: `At ${formatTime(received.at)} ${operation.client} wrote ${showHeld(text)} at ${node}, and had its acknowledgement ${acknowledged.at === received.at ? 'at once' : `at ${formatTime(acknowledged.at)}`}. ${node} ${before === undefined ? 'showed nothing under this key' : `went on showing ${showHeld(before)}`}: a write must show at its node when it is acknowledged.`,
  }
  return finding
}

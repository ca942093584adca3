import { formatValue } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { step } from '../../../rules/checks/steps.ts'
import type { StoreAccess } from './store-accesses.ts'
import type { StoredCount } from './stored-count.ts'

/** `write` was based on `read`, and missed `update`. Because of that, the counter fell behind by `amount`. */
type LostUpdate = { read: StoreAccess; update: StoreAccess; write: StoreAccess; amount: number }

/** Blames lost updates only if the stored count is wrong, and would be right with the amounts that they erased. */
export function explainLostUpdate(
  stored: StoredCount,
  isAcceptable: (total: number) => boolean,
): Violation | undefined {
  const { sum, total } = stored
  const lost = findLostUpdates(stored)
  const erased = lost.reduce((subtotal, { amount }) => subtotal + amount, 0)
  const example = lost.find(({ write }) => sum([write], 'after') !== sum([write], 'before')) ?? lost[0]
  if (example === undefined || isAcceptable(total) || !isAcceptable(total + erased)) return undefined
  return describeLostUpdate(example, erased)
}

function findLostUpdates({ history, sum }: StoredCount): LostUpdate[] {
  const byDelivery = new Map(history.map((access) => [access.deliveryId, access]))
  const lastByNode = new Map<string, StoreAccess>()
  const lastUpdates = new Map<string, StoreAccess>()
  const lost: LostUpdate[] = []
  for (const access of history) {
    const { slot, request } = access
    // A node's handlers may overlap, so prefer the read whose reply triggered the write.
    const trigger = byDelivery.get(request.cause ?? -1)
    const read = trigger?.slot === slot ? trigger : lastByNode.get(request.src + slot)
    const update = lastUpdates.get(slot)
    const change = sum([access], 'after') - sum([access], 'before')
    if (request.body.type === 'write' && read?.request.body.type === 'read' && update) {
      const intended = sum([access], 'seen') - sum([read], 'seen')
      if (intended !== change) lost.push({ read, update, write: access, amount: intended - change })
    }
    lastByNode.set(request.src + slot, access)
    if (change !== 0) lastUpdates.set(slot, access)
  }
  return lost
}

function describeLostUpdate({ read, update, write }: LostUpdate, erased: number): Violation {
  const { src, dest, body } = write.request
  const key = formatValue(body.key)
  const result = read.seen === undefined ? 'found no value' : `got ${formatValue(read.seen)}`
  const steps: [StoreAccess, string][] = [
    [read, `${src} read ${key} from ${dest} and ${result}.`],
    [update, `${update.request.src} set ${key} to ${formatValue(update.seen)}.`],
    [write, `${src} overwrote ${key} with ${formatValue(write.seen)}.`],
  ]
  return fail({
    reason: 'lost-update',
    message:
      `Lost updates erased adds that total ${erased}, which accounts for the error in ${dest}. ` +
      "A read followed by a write isn't atomic. Use cas and retry if it fails, or give each node its own key.",
    // A stale read can come after the update that it missed.
    steps: steps
      .sort(([a], [b]) => a.reply.id - b.reply.id)
      .map(([{ reply }, text]) => step.event(reply, text)),
  })
}

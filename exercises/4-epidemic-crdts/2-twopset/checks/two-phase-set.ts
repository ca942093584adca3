import {
  type Finding,
  fail,
  formatValue,
  getReplicaHistory,
  holds,
  parseValueKeys,
  type Run,
  step,
} from '#checks'
import { type Body, type Operation, type Value, valueKey } from '#trace'

/** The reference model. Elements are stored by `valueKey`. */
class TwoPhaseSet {
  readonly added = new Set<string>()
  readonly removed = new Set<string>()

  has(key: string): boolean {
    return this.added.has(key) && !this.removed.has(key)
  }

  apply({ type, element, add_set, remove_set }: Body): void {
    const key = valueKey(element ?? null)
    if (type === 'add') this.added.add(key)
    else if (type === 'remove' && this.has(key)) this.removed.add(key)
    else if (type === 'merge') {
      for (const value of add_set as Value[]) this.added.add(valueKey(value))
      for (const value of remove_set as Value[]) this.removed.add(valueKey(value))
    }
  }

  get keys(): string[] {
    return [...this.added].filter((key) => !this.removed.has(key))
  }
}

export function formatUpdate({ type, element, add_set, remove_set }: Body, reply: Body): string {
  if (type === 'merge') return `merge +${JSON.stringify(add_set)} -${JSON.stringify(remove_set)}`
  const error = reply.type === 'error' ? ` (error ${formatValue(reply.code)})` : ''
  return `${type} ${JSON.stringify(element)}${error}`
}

const maxContextSteps = 4

/** Compares each isolated replica with the reference model after every update. */
export function checkAgainstModel(run: Run): Finding {
  const { index } = run
  if (index.serverMessages.some(({ deliveries }) => deliveries.length > 0))
    return { kind: 'skipped', skipReason: "Not checked: the replicas weren't isolated." }
  const history = getReplicaHistory(run)
  const deliveryByBody = new Map(index.sent.map((sent) => [sent.event.body, sent.deliveries[0]]))
  const models = new Map<string, TwoPhaseSet>()
  const updatesByNode = new Map<string, Operation[]>()
  for (const operation of index.operations) {
    const { node, request, reply } = operation
    const ack = reply && deliveryByBody.get(reply.body)
    if (!isUpdate(request) || reply === undefined || ack === undefined) continue
    const model = models.get(node) ?? new TwoPhaseSet()
    models.set(node, model)
    const earlier = updatesByNode.get(node) ?? []
    updatesByNode.set(node, [...earlier, operation])
    model.apply(request)
    const expected = parseValueKeys(model.keys)
    const actual = parseValueKeys(history.keysAt(node, ack))
    const differences = [...actual, ...expected].filter(
      (value) => actual.includes(value) !== expected.includes(value),
    )
    if (differences.length === 0) continue
    const context = earlier
      .filter((update) => mentionsAny(update.request, differences))
      .slice(-maxContextSteps)
    return fail({
      reason: 'differs-from-model',
      message: `After ${formatUpdate(request, reply.body)}, ${node} should have ${formatValue(expected)}, but it had ${formatValue(actual)}.`,
      at: reply.at,
      value: differences[0],
      expected,
      actual,
      steps: [...context, operation].map((update) => step.requested(update)),
    })
  }
  return models.size > 0 ? holds : { kind: 'skipped', skipReason: 'Not checked: no update got a reply.' }
}

function isUpdate({ type }: Body): boolean {
  return type === 'add' || type === 'remove' || type === 'merge'
}

function mentionsAny({ element, add_set, remove_set }: Body, values: Value[]): boolean {
  return values.some((value) => [element, add_set, remove_set].flat().includes(value))
}

import type { Grader, RequestDefaultsContext } from '../../rules/grader/grader.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import { getClockOffset } from '../../rules/scenarios/active-faults.ts'
import type { FieldKind } from '../../simulator/protocol/contract.ts'
import type { Body, Json } from '../../simulator/protocol/message.ts'
import { getEpochMs } from '../../simulator/trace/clock.ts'
import type { Plan } from '../../simulator/trace/plan.ts'

/** The request that deletes an element, in every task that has one. */
export const removeType = 'remove'

export function getMainRequestType({ playground, writeType = '', contract }: Grader): string {
  return playground?.mainRequest ?? (writeType in contract ? writeType : (Object.keys(contract)[0] as string))
}

export function listObservedKeys({ observe }: Plan): string[] {
  return observe !== undefined && 'keys' in observe ? observe.keys : ['x']
}

/** Builds a request with a default for each required field, for sending to `node` at the end of the plan. */
export function createDefaultRequest(
  grader: Grader,
  plan: Plan,
  // By default it's always the same key, so that two writes conflict.
  { type, node, key = listObservedKeys(plan)[0] ?? '' }: { type: string; node: string; key?: string },
): Body {
  const freshValue = findFreshValue(plan)
  const context: RequestDefaultsContext = {
    node,
    nodes: plan.nodes,
    key,
    freshValue,
    // A getter, because few requests need it and steady traffic builds many.
    get existingValue() {
      const { local, anywhere } = findExistingValues(grader, plan, node)
      return local ?? anywhere ?? freshValue
    },
    clockMs: Math.floor(getEpochMs(plan) + plan.until + getClockOffset(plan, node, plan.until)),
  }
  const getDefault = (field: string, kind: FieldKind): Json => {
    if (field === 'key') return key
    if (kind === 'value' || kind === 'any') return type === removeType ? context.existingValue : freshValue
    if (kind === 'values' || kind === 'values|null') return [freshValue]
    if (kind === 'topology') return plan.topology ?? {}
    return findExample(grader, plan, type)?.[field] ?? null
  }
  const required = Object.entries(grader.contract[type] ?? {}).filter(([field]) => !field.endsWith('?'))
  const fields = Object.fromEntries(required.map(([field, kind]) => [field, getDefault(field, kind)]))
  return { type, ...fields, ...grader.playground?.defaults?.[type]?.(context) }
}

/**
 * Finds the latest written values that no request has removed. `local` was written at `node` since it last crashed,
 * so the node has it regardless of network faults.
 */
export function findExistingValues(
  grader: Grader,
  { operations, faults }: Plan,
  node: string,
): { local: Json | undefined; anywhere: Json | undefined } {
  const writeType = getMainRequestType(grader)
  const [field = ''] = Object.keys(grader.contract[writeType] ?? {})
  const crash = faults.findLast((fault) => fault.kind === 'crash' && fault.node === node)
  const upSince = crash?.kind === 'crash' ? (crash.restartAt ?? Number.POSITIVE_INFINITY) : 0
  const removed = new Set(
    operations.filter(({ body }) => body.type === removeType).map(({ body }) => body[field]),
  )
  const writes = operations.filter(({ body }) => body.type === writeType && !removed.has(body[field]))
  return {
    local: writes.findLast((write) => write.node === node && write.at >= upSince)?.body[field],
    anywhere: writes.at(-1)?.body[field],
  }
}

/** Returns the smallest positive integer that no request has written. */
function findFreshValue({ operations, contract }: Plan): number {
  const used = new Set<Json | undefined>()
  const collect = (json: Json | undefined) => {
    if (typeof json !== 'object' || json === null) used.add(json)
    else for (const item of Object.values(json)) collect(item)
  }
  for (const { body } of operations) {
    const fields = contract[body.type]
    // Numeric fields are settings, such as a fanout.
    for (const field in fields)
      if (fields[field] !== 'integer' && fields[field] !== 'number') collect(body[field])
  }
  let value = 1
  while (used.has(value)) value++
  return value
}

const examplesByGrader = new WeakMap<Grader, Body[]>()

/** Prefers the plan's own setup request, which a restarted node needs again, to a request from the scenarios. */
function findExample(grader: Grader, plan: Plan, type: string): Body | undefined {
  const setup = plan.operations.find(({ isSetup, body }) => isSetup && body.type === type)
  if (setup !== undefined) return setup.body
  const examples =
    examplesByGrader.get(grader) ??
    grader.scenarios.flatMap((scenario) => {
      const { operations, polls = [] } = buildSeededPlan(scenario, 1)
      return [...operations.map(({ body }) => body), ...polls.flatMap(({ rounds }) => rounds.flat())]
    })
  examplesByGrader.set(grader, examples)
  return examples.find((body) => body.type === type)
}

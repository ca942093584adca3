import type { Body } from '../../simulator/protocol/message.ts'
import {
  listReadRequests,
  type ObserverConfig,
  type PlanDraft,
  type PlannedOperation,
} from '../../simulator/trace/plan.ts'

/** Unless it names a `client`, a request gets its own, so it never waits for an earlier reply. */
export type ClientRequest = Omit<PlannedOperation, 'client'> & { client?: string }

/** The fields of a `Plan`, with shorthands for its requests and its length. Times are in simulated ms. */
export type PlanSetup = Partial<Omit<PlanDraft, 'operations' | 'observe'>> & {
  requests?: ClientRequest[]
  observe?: ObserverConfig | undefined
  /** When clients send `observe.request` to every node. Without this or `settleMs`, they don't. */
  readAt?: number | 'never'
  /** Sets the default `readAt`, relative to the last request. */
  settleMs?: number
  /** Sets the default `until`, relative to the final reads or the last request. */
  lingerMs?: number
}

/** Longer than the client timeout, to expose missing replies. */
const defaultLingerMs = 6000

/**
 * Returns a task's plan builder. Its argument overrides `defaults`, field by field. Unless they say otherwise, `nodes`
 * are those of the `topology`, messages take 5 to 20 ms, and there are no faults.
 */
export function definePlans(
  defaults: PlanSetup & Pick<PlanDraft, 'contract'>,
): (setup: PlanSetup) => PlanDraft {
  return (setup) => {
    const {
      requests = [],
      observe,
      readAt,
      settleMs,
      lingerMs = defaultLingerMs,
      ...fields
    } = { ...defaults, ...setup }
    const nodes = fields.nodes ?? Object.keys(fields.topology ?? {})
    const lastAt = requests.reduce((last, { at }) => Math.max(last, at), 0)
    const finalAt = readAt ?? (settleMs === undefined ? 'never' : lastAt + settleMs)
    const reads =
      finalAt === 'never' || !observe
        ? []
        : listReadRequests(observe).flatMap((body) => sendToAll(finalAt, nodes, body))
    return {
      nodes,
      latency: { kind: 'uniform', min: 5, max: 20 },
      faults: [],
      operations: [...requests, ...reads].map((request, index) => ({ client: `c${index + 1}`, ...request })),
      until: (finalAt === 'never' ? lastAt : finalAt) + lingerMs,
      ...(observe && { observe }),
      ...fields,
    }
  }
}

export function sendToAll(at: number, nodes: readonly string[], body: Body): ClientRequest[] {
  return nodes.map((node) => ({ at, node, body }))
}

/** One client sends the script's requests to a single node, waiting for each reply. */
export function scriptSetup(script: { request: Body }[]): PlanSetup {
  return {
    nodes: ['n1'],
    latency: { kind: 'constant', ms: 10 },
    requests: script.map(({ request: body }) => ({ at: 0, client: 'c1', node: 'n1', body })),
    readAt: 'never',
    until: script.length * defaultLingerMs,
  }
}

import type { Contract } from '../../../simulator/protocol/contract.ts'
import type { Body, Json } from '../../../simulator/protocol/message.ts'
import { listValueFields, toIntegerRequest, toIntegerValue } from '../../scenarios/integer-values.ts'
import type { ScriptStep } from './script.ts'

/** Applies the substitutions of `toIntegerPlan` to a script's requests and to the replies that it expects. */
export function toIntegerScript(script: ScriptStep[], contract: Contract): ScriptStep[] {
  const values = script.flatMap(({ request }) =>
    listValueFields(contract, request).flatMap((field) => request[field] as Json),
  )
  const substitutes = new Map(values.map((value) => [value, toIntegerValue(value)]))
  const originals = new Map(values.map((value) => [toIntegerValue(value), value]))
  return script.map(({ request, expect }) => ({
    request: toIntegerRequest(contract, request),
    expect:
      typeof expect === 'function'
        ? (reply) => expect(replaceValues(reply, originals))
        : replaceValues(expect, substitutes),
  }))
}

function replaceValues({ type, ...fields }: Body, replacements: Map<Json, Json>): Body {
  const replace = (json: Json): Json =>
    Array.isArray(json) ? json.map(replace) : (replacements.get(json) ?? json)
  return {
    type,
    ...Object.fromEntries(Object.entries(fields).map(([field, json]) => [field, replace(json as Json)])),
  }
}

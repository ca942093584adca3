import { type Finding, formatType, holds, type Run } from '#checks'
import { type Body, isHeader, type Json } from '#trace'
import { bodyText, isOf, type Model } from './fanout-requests.ts'

type Shape = { type: string; fields: { [name: string]: (value: Json | undefined) => boolean } }

const isNumber = (value: Json | undefined) => typeof value === 'number'
const isNumberOrNull = (value: Json | undefined) => typeof value === 'number' || value === null

const shapes: { [request: string]: Shape } = {
  calc_fanout: { type: 'calc_fanout_ok', fields: { min_fanout: isNumber, miss_prob: isNumber } },
  simulate_gossip: {
    type: 'simulate_gossip_ok',
    fields: { delivery_rate: isNumber, avg_rounds_to_all: isNumberOrNull },
  },
}

/** Every request about this model gets its answer, with exactly the documented fields. Simulations are of both. */
export function answersFanout(run: Run, model: Model): Finding {
  for (const { request, reply, invokedAt } of run.index.operations) {
    const shape = Object.hasOwn(shapes, request.type) ? shapes[request.type] : undefined
    if (shape === undefined || !isOf(request, model)) continue
    const problem = problemWith(reply?.body, shape)
    if (problem !== undefined) {
      return {
        kind: 'fails',
        at: invokedAt,
        message: `A client asked for ${bodyText(request)}. ${problem}`,
      }
    }
  }
  return holds
}

function problemWith(answer: Body | undefined, { type, fields }: Shape): string | undefined {
  if (answer === undefined) return 'It got no answer.'
  const said = `It was answered ${bodyText(answer)}`
  if (answer.type !== type) return `${said}. The answer should be ${formatType(type)}.`
  const given = Object.keys(answer).filter((field) => !isHeader(field))
  const extra = given.find((field) => !Object.hasOwn(fields, field))
  if (extra !== undefined) return `${said}, with a field "${extra}" that is not documented.`
  const wrong = Object.keys(fields).find((field) => fields[field]?.(answer[field]) === false)
  if (wrong !== undefined)
    return `${said}. The field "${wrong}" should hold a number${wrong === 'avg_rounds_to_all' ? ', or null' : ''}.`
  return undefined
}

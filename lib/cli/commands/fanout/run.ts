import type { FanoutResults } from '../../../demos/fanout/calculate.ts'
import { calculateInWorker } from '../../../demos/fanout/calculate-in-worker.ts'
import { createProgressLog } from '../../printing/progress-log.ts'
import type { FanoutInvocation } from './command.ts'
import { fanoutToJson } from './json.ts'
import { describeAssumedDefaults, parseFanoutQuery } from './query.ts'
import { readFanoutOptions } from './read-options.ts'

export async function run(invocation: FanoutInvocation): Promise<number> {
  const { context } = invocation
  const { options, equations } = await readFanoutOptions(invocation)
  const query = parseFanoutQuery(options)
  if (equations.length > 0) context.notify(`Evaluated: ${equations.join(', ')}.`)
  const assumptions = describeAssumedDefaults(options, query)
  if (assumptions !== undefined) context.notify(assumptions)
  const progress = createProgressLog(context, 'calculating')
  progress.show({
    status: query.trials === undefined ? 'Press Ctrl-C to stop' : 'Fewer --trials would be faster',
  })
  const calculation = calculateInWorker(query, context.signal).finally(progress.clear)
  if (options.json) {
    context.printJson(fanoutToJson(await calculation))
  } else {
    // The renderer loads while the worker calculates.
    const [results, { renderFanoutReport }] = await Promise.all([
      calculation,
      import('../../../render/fanout/fanout-text.ts'),
    ])
    context.print(...renderFanoutReport(results, context.style, await findExactFraction(results)))
  }
  return 0
}

/** Returns the probability as an exact fraction, for small clusters only. The import is lazy because mathjs loads slowly. */
async function findExactFraction({
  query,
  fanout,
  rounds,
  method,
}: FanoutResults): Promise<string | undefined> {
  if (query.solve === 'rounds' || method === 'simulated') return undefined
  if (query.nodes > 10 || query.model !== 'forever' || rounds === 'inf') return undefined
  const { computeExactFraction } = await import('../../../theory/fraction.ts')
  return computeExactFraction({ ...query, fanout }, rounds)
}

import path from 'node:path'
import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { indexTrace } from '../../lib/simulator/trace/trace-index.ts'
import { timeNodeStartup } from './commands.ts'
import { buildFloodPlan } from './flood.ts'
import { bestWallTime, print } from './measure.ts'

/** Shows whether run time is linear in the message count, by flooding 100 and 1,024 nodes. */
export async function benchLargeNetworks(root: string, file: string): Promise<void> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
  const baselineMs = await timeNodeStartup()
  const sandbox = new Sandbox(path.join(root, 'dist'), 1)
  for (const side of [10, 32]) {
    let messages = 0
    const plan: Plan = {
      ...buildFloodPlan(side, 20),
      observe: { request: { type: 'read' }, reply: 'read_ok', field: 'messages' },
    }
    const ms = await bestWallTime(3, () =>
      sandbox.run(bundled.bundle, [plan], (trace) => {
        if (trace.end.kind !== 'finished') throw new Error(`the run ${trace.end.kind}`)
        messages = indexTrace(trace).serverMessages.length
      }),
    )
    const memory = Math.round(process.memoryUsage().rss / 1e6)
    print(
      `${side ** 2} nodes × 20 values, flooded and observed`,
      `${ms.toFixed(0)} ms`,
      `${(ms / baselineMs).toFixed(1)} × node -e 0, ${((1000 * ms) / messages).toFixed(1)} µs per message, ${memory} MB`,
    )
  }
  sandbox.close()
}

import { bundleProgram } from '../../lib/runtime/sandbox/bundle.ts'
import { packEvent } from '../../lib/runtime/sandbox/event-packing.ts'
import { RealmPool } from '../../lib/runtime/sandbox/runner/realm-pool.ts'
import { RealmProgram } from '../../lib/runtime/sandbox/runner/realm-program.ts'
import { batchSize } from '../../lib/runtime/sandbox/runner/streaming-recorder.ts'
import { createMemoryRecorder, type Recorder } from '../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../lib/simulator/cluster/simulate.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { createInProcessProgram } from '../support/in-process-program.ts'
import { flood } from './flood.ts'
import { fastestInTurn, print } from './measure.ts'

/** 56 deliveries between nodes for every value. */
const plan = flood(5, 2500)

/** Deliveries a second: the bare loop first, everything else as a ratio to it. */
export async function benchDeliveries(
  file: string,
  main: Parameters<typeof createInProcessProgram>[0],
): Promise<void> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
  const isolated = new RealmProgram(bundled.bundle.code, new RealmPool())
  const bare = {
    run: (plan: Plan, recorder: Recorder) => simulate(plan, createInProcessProgram(main), recorder),
  }
  const rows = [
    { name: 'bare loop: no sandbox, no trace', program: bare, recorder: discarding },
    { name: 'isolated, no trace', program: isolated, recorder: discarding },
    { name: 'isolated, full trace in memory', program: isolated, recorder: createMemoryRecorder },
    { name: 'isolated, full trace as sent to the parent', program: isolated, recorder: encoding },
  ].map((row) => ({ ...row, deliveries: 0 }))
  const times = fastestInTurn(
    8,
    rows.map((row) => () => {
      row.deliveries = floodOnce(row.program, row.recorder())
      isolated.release({ reusable: true })
    }),
  )
  const rates = rows.map((row, index) => row.deliveries / ((times[index] ?? Number.NaN) / 1000))
  rows.forEach((row, index) => {
    const rate = rates[index] ?? Number.NaN
    const ratio = rate / (rates[0] ?? Number.NaN)
    print(
      `deliveries, ${row.name}`,
      `${Math.round(rate / 1000)},000 /s`,
      `${ratio.toFixed(2)} of the bare loop`,
    )
  })
}

/** Messages delivered in one run. */
function floodOnce(program: Pick<RealmProgram, 'run'>, inner: Recorder): number {
  let deliveries = 0
  program.run(plan, {
    record(event) {
      if (event.kind === 'deliver') deliveries++
      return inner.record(event)
    },
    end: inner.end.bind(inner),
    heartbeat: inner.heartbeat.bind(inner),
  })
  return deliveries
}

function discarding(): Recorder {
  let events = 0
  return { record: () => events++, end() {}, heartbeat() {} }
}

/** Everything that the runner does to a trace but writing it. */
function encoding(): Recorder {
  let events = 0
  let batch: unknown[] = []
  return {
    record(event) {
      packEvent(event, plan, batch)
      if (events % batchSize === 0) {
        JSON.stringify(batch)
        batch = []
      }
      return events++
    },
    end() {},
    heartbeat() {},
  }
}

import { bundleProgram } from '../../lib/runtime/build/bundle.ts'
import { RealmPool } from '../../lib/runtime/runner/realm-pool.ts'
import { RealmProgram } from '../../lib/runtime/runner/realm-program.ts'
import { batchSize } from '../../lib/runtime/runner/streaming-recorder.ts'
import { packEvent } from '../../lib/runtime/sandbox/event-packing.ts'
import { createMemoryRecorder, type Recorder } from '../../lib/simulator/cluster/recorder.ts'
import { simulate } from '../../lib/simulator/cluster/simulate.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import { createInProcessProgram } from '../support/in-process-program.ts'
import { buildFloodPlan } from './flood.ts'
import { bestCpuTimes, print } from './measure.ts'

/** Each value causes 56 deliveries between nodes. */
const plan = buildFloodPlan(5, 2500)

/** Measures deliveries per second, relative to the simulator with no sandbox or trace. */
export async function benchDeliveries(
  file: string,
  main: Parameters<typeof createInProcessProgram>[0],
): Promise<void> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') throw new Error(bundled.problem.message)
  const sandboxed = new RealmProgram(bundled.bundle.code, new RealmPool())
  const baseline = {
    run: (plan: Plan, recorder: Recorder) => simulate(plan, createInProcessProgram(main), recorder),
  }
  const rows = [
    { name: 'bare loop: no sandbox, no trace', program: baseline, recorder: createNullRecorder },
    { name: 'isolated, no trace', program: sandboxed, recorder: createNullRecorder },
    { name: 'isolated, full trace in memory', program: sandboxed, recorder: createMemoryRecorder },
    {
      name: 'isolated, full trace as sent to the parent',
      program: sandboxed,
      recorder: createEncodingRecorder,
    },
  ].map((row) => ({ ...row, deliveries: 0 }))
  const times = bestCpuTimes(
    8,
    rows.map((row) => () => {
      row.deliveries = countDeliveries(row.program, row.recorder())
      sandboxed.release({ reusable: true })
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

function countDeliveries(program: Pick<RealmProgram, 'run'>, recorder: Recorder): number {
  let deliveries = 0
  program.run(plan, {
    record(event) {
      if (event.kind === 'deliver') deliveries++
      return recorder.record(event)
    },
    end: recorder.end.bind(recorder),
    heartbeat: recorder.heartbeat.bind(recorder),
  })
  return deliveries
}

function createNullRecorder(): Recorder {
  let events = 0
  return { record: () => events++, end() {}, heartbeat() {} }
}

/** Serializes events as the runner does, but doesn't write them. */
function createEncodingRecorder(): Recorder {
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

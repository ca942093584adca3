import type { Plan } from '../../../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'
import { diagnoseStorm } from './message-loop.ts'
import { type RealTimeHost, type RealTimeOptions, RealTimeRun } from './real-time-run.ts'
import { type SpawnCommand, Subprocess } from './subprocess.ts'
import { removeUnsupportedFaults } from './unsupported-faults.ts'

/** Runs a program outside the sandbox: a process for each node, in real time. */
export class RealTimeRunner {
  readonly #command: SpawnCommand
  readonly #host: RealTimeHost

  constructor(command: SpawnCommand, host: RealTimeHost) {
    this.#command = command
    this.#host = host
  }

  /** Looks for a message loop behind a failed run. It starts processes, so no run should be in progress. */
  diagnoseStorm(trace: Trace): Promise<Trace> {
    return diagnoseStorm(trace, (listener) => {
      const child = new Subprocess(this.#command, listener)
      this.#host.onSpawn(child.processGroup)
      return {
        write: (line) => child.write(line),
        kill: () => child.kill().then(() => this.#host.onExit(child.processGroup)),
      }
    })
  }

  /** Runs the plans concurrently, phase by phase, so that startup and shutdown don't distort another run's timing. */
  async run(plans: Plan[], options: RealTimeOptions = {}): Promise<TimedTrace[]> {
    const runs = plans.map(
      (plan) =>
        new RealTimeRun(removeUnsupportedFaults(plan, process.platform), this.#command, this.#host, options),
    )
    await Promise.all(runs.map((run) => run.start()))
    await Promise.all(runs.map((run) => run.execute()))
    return Promise.all(runs.map((run) => run.stop()))
  }
}

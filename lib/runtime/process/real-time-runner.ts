import type { Plan } from '../../simulator/trace/plan.ts'
import type { TimedTrace } from '../../simulator/trace/trace.ts'
import { type RealTimeHost, type RealTimeOptions, RealTimeRun } from './real-time-run.ts'
import { type SpawnCommand, signalGroup } from './subprocess.ts'

/** Runs a program outside the sandbox: a process for each node, in real time. */
export class RealTimeRunner {
  readonly #command: SpawnCommand
  readonly #time: RealTimeHost
  readonly #groups = new Set<number | undefined>()
  #isClosed = false

  constructor(command: SpawnCommand, time: RealTimeHost) {
    this.#command = command
    this.#time = {
      ...time,
      onSpawn: (group) => {
        time.onSpawn(group)
        this.#groups.add(group)
        if (this.#isClosed) signalGroup(group, 'SIGKILL')
      },
      onExit: (group) => {
        time.onExit(group)
        this.#groups.delete(group)
      },
    }
  }

  /** Ends all that runs, at once. */
  close(): void {
    this.#isClosed = true
    for (const group of this.#groups) signalGroup(group, 'SIGKILL')
  }

  /** Runs the plans side by side. Starting and stopping take processor time, so no clock runs meanwhile. */
  async run(plans: Plan[], options: RealTimeOptions = {}): Promise<TimedTrace[]> {
    const runs = plans.map((plan) => new RealTimeRun(plan, this.#command, this.#time, options))
    await Promise.all(runs.map((run) => run.start()))
    await Promise.all(runs.map((run) => run.execute()))
    return Promise.all(runs.map((run) => run.stop()))
  }
}

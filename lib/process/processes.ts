import type { Plan } from '../trace/plan.ts'
import type { TimedTrace } from '../trace/trace.ts'
import { type Command, signalGroup } from './child.ts'
import { type RealOptions, RealRun, type RealTime } from './real-run.ts'

/** Runs a program outside the sandbox: a process for each node, in real time. */
export class Processes {
  readonly #command: Command
  readonly #time: RealTime
  readonly #groups = new Set<number | undefined>()
  #isClosed = false

  constructor(command: Command, time: RealTime) {
    this.#command = command
    this.#time = {
      ...time,
      started: (group) => {
        time.started(group)
        this.#groups.add(group)
        if (this.#isClosed) signalGroup(group, 'SIGKILL')
      },
      ended: (group) => {
        time.ended(group)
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
  async run(plans: Plan[], options: RealOptions = {}): Promise<TimedTrace[]> {
    const runs = plans.map((plan) => new RealRun(plan, this.#command, this.#time, options))
    await Promise.all(runs.map((run) => run.start()))
    await Promise.all(runs.map((run) => run.play()))
    return Promise.all(runs.map((run) => run.stop()))
  }
}

/** Limits concurrency. Waiters run in ascending order of `priority`, and in FIFO order within a priority. */
export class PrioritySemaphore {
  #permits: number
  #waiting: { priority: number; resume: () => void }[] = []

  constructor(permits: number) {
    this.#permits = permits
  }

  async run<Result>(priority: number, work: () => Promise<Result>): Promise<Result> {
    await this.#acquire(priority)
    try {
      return await work()
    } finally {
      // Pass the permit on directly, so that a new caller can't jump the queue.
      const next = this.#waiting.shift()
      if (next === undefined) this.#permits++
      else next.resume()
    }
  }

  async #acquire(priority: number): Promise<void> {
    if (this.#permits > 0) {
      this.#permits--
      return
    }
    await new Promise<void>((resume) => {
      this.#waiting.push({ priority, resume })
      this.#waiting.sort((a, b) => a.priority - b.priority)
    })
  }
}

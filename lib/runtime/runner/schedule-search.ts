import { HistoryCache } from '../../simulator/model-checker/history-cache.ts'
import { ModelChecker, type SearchListener, type SearchStats } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import { isGoProgram } from '../program/go-code.ts'
import { nodeJsHeader } from '../program/script.ts'
import type { ProgramSettings } from '../sandbox/ipc.ts'
import { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'
import { sendToParent } from './streaming-recorder.ts'

const progressIntervalMs = 100
/** Budget for a short first search that detects whether the program modifies its realm. */
const probeCost = 1000
/** Approximate cost of starting each kind of node, or a realm, in calls into the program. */
const startCosts = { plain: 5, nodeJs: 40, go: 4000, realm: 500 }

/** Runs the model checker on a program and streams candidate schedules to the parent. */
export class ScheduleSearch {
  readonly program: RealmProgram
  readonly #config: SearchConfig
  #startCost: number
  readonly #now: () => number

  constructor(
    code: string,
    settings: ProgramSettings,
    realms: RealmPool,
    config: SearchConfig,
    now: () => number,
  ) {
    // A search starts thousands of nodes, so it has to reuse realms. A separate pool keeps those away from later runs.
    this.program = new RealmProgram(code, settings.isolatesNodes ? new RealmPool() : realms, settings)
    this.#startCost = isGoProgram(code)
      ? startCosts.go
      : code.startsWith(nodeJsHeader)
        ? startCosts.nodeJs
        : startCosts.plain
    this.#config = config
    this.#now = now
  }

  run(maxCost: number): SearchStats {
    this.#search(Math.min(probeCost, maxCost), { onCandidate() {}, onProgress() {} })
    // Nodes could share state through a modified realm.
    if (this.program.hasModifiedRealm) this.#isolateRealms()
    const stats = this.#search(maxCost, this.#createListener())
    if (!this.program.isShared || !this.program.hasModifiedRealm) return stats
    this.#isolateRealms()
    return this.#search(maxCost, this.#createListener())
  }

  /** Only a program that modifies its realm pays for new ones, so `isolatesNodes` doesn't shorten the search. */
  #isolateRealms(): void {
    this.program.isolateRealms()
    this.#startCost += startCosts.realm
  }

  #search(maxCost: number, listener: SearchListener): SearchStats {
    const { program } = this
    const histories = new HistoryCache(this.#config.plan, program, {
      onEnd: (node) => program.releaseNode(node),
      startCost: this.#startCost,
    })
    const search = new ModelChecker(this.#config, maxCost, histories, listener)
    return program.withPromiseTracking(() => search.run())
  }

  #createListener(): SearchListener {
    let lastSentAt = this.#now()
    return {
      onCandidate: (candidate) => sendToParent({ kind: 'candidate', candidate }),
      onProgress: (progress) => {
        if (this.#now() - lastSentAt < progressIntervalMs) return
        lastSentAt = this.#now()
        sendToParent({ kind: 'search-progress', ...progress })
      },
    }
  }
}

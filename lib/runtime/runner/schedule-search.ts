import { HistoryCache } from '../../simulator/model-checker/history-cache.ts'
import { ModelChecker, type SearchListener, type SearchStats } from '../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../simulator/model-checker/state-space.ts'
import { isGoProgram } from '../program/go-code.ts'
import { nodeJsHeader } from '../program/script.ts'
import type { ProgramSettings } from '../sandbox/ipc.ts'
import type { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'
import { sendToParent } from './streaming-recorder.ts'

const progressIntervalMs = 100
/** Budget for a short first search that detects whether the program modifies its realm. */
const probeCost = 1000
/** Approximate cost of starting each kind of node, in calls into the program. */
const startCosts = { plain: 5, nodeJs: 40, go: 4000 }

/** Runs the model checker on a program and streams candidate schedules to the parent. */
export class ScheduleSearch {
  readonly program: RealmProgram
  readonly #config: SearchConfig
  readonly #startCost: number
  readonly #now: () => number

  constructor(
    code: string,
    settings: ProgramSettings,
    realms: RealmPool,
    config: SearchConfig,
    now: () => number,
  ) {
    this.program = new RealmProgram(code, realms, settings)
    this.#startCost = isGoProgram(code)
      ? startCosts.go
      : code.startsWith(nodeJsHeader)
        ? startCosts.nodeJs
        : startCosts.plain
    this.#config = config
    this.#now = now
  }

  run(): SearchStats {
    this.#search(probeCost, { onCandidate() {}, onProgress() {} })
    // Nodes could share state through a modified realm.
    if (this.program.hasModifiedRealm) this.program.isolateRealms()
    const stats = this.#search(Infinity, this.#createListener())
    if (!this.program.isShared || !this.program.hasModifiedRealm) return stats
    this.program.isolateRealms()
    return this.#search(Infinity, this.#createListener())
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

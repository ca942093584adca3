import { HistoryCache } from '../../../simulator/model-checker/history-cache.ts'
import {
  ModelChecker,
  type SearchListener,
  type SearchStats,
} from '../../../simulator/model-checker/search.ts'
import type { SearchConfig } from '../../../simulator/model-checker/state-space.ts'
import { isGoProgram } from '../go/code.ts'
import { nodeJsHeader } from '../script.ts'
import type { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'
import { sendToParent } from './streaming-recorder.ts'

const wordEveryMs = 100
/** Enough for a program to do once what it does to its realm. */
const glance = 1000
/** Roughly what it costs to start a node of each kind, and a realm for it, in calls of a program. */
const effortOf = { plain: 5, nodeJs: 40, go: 4000, realm: 500 }

/** Searches all schedules with a program, and tells the parent of each ending as it is found. */
export class ScheduleSearch {
  readonly program: RealmProgram
  readonly #setting: SearchConfig
  readonly #startEffort: number
  readonly #now: () => number

  constructor(code: string, realms: RealmPool, setting: SearchConfig, now: () => number) {
    this.program = new RealmProgram(code, realms)
    this.#startEffort = isGoProgram(code)
      ? effortOf.go
      : code.startsWith(nodeJsHeader)
        ? effortOf.nodeJs
        : effortOf.plain
    this.#setting = setting
    this.#now = now
  }

  /** `most` is the effort that it may take. */
  run(most: number): SearchStats {
    this.#search(Math.min(glance, most), { onCandidate() {}, onProgress() {} })
    // All lives share a realm as long as none could notice another by it.
    if (this.program.hasModifiedRealm) this.program.isolateRealms()
    const figures = this.#search(most, this.#toParent())
    if (!this.program.isShared || !this.program.hasModifiedRealm) return figures
    this.program.isolateRealms()
    return this.#search(most, this.#toParent())
  }

  #search(most: number, listener: SearchListener): SearchStats {
    const { program } = this
    const histories = new HistoryCache(this.#setting.plan, program, {
      onEnd: (node) => program.releaseNode(node),
      startCost: this.#startEffort + (program.isShared ? 0 : effortOf.realm),
    })
    const search = new ModelChecker(this.#setting, most, histories, listener)
    return program.withPromiseTracking(() => search.run())
  }

  #toParent(): SearchListener {
    let saidAt = this.#now()
    return {
      onCandidate: (ending) => sendToParent({ kind: 'ending', candidate: ending }),
      onProgress: (soFar) => {
        if (this.#now() - saidAt < wordEveryMs) return
        saidAt = this.#now()
        sendToParent({ kind: 'searching', ...soFar })
      },
    }
  }
}

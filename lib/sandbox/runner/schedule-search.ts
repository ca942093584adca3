import type { Setting } from '../../explore/choices.ts'
import { Histories } from '../../explore/histories.ts'
import { type Figures, type Listener, Search } from '../../explore/search.ts'
import { isGo } from '../go/code.ts'
import { beginsInNodeJs } from '../script.ts'
import { say } from './outlet.ts'
import type { RealmPool } from './realm-pool.ts'
import { RealmProgram } from './realm-program.ts'

const wordEveryMs = 100
/** Enough for a program to do once what it does to its realm. */
const glance = 1000
/** Roughly what it costs to start a node of each kind, and a realm for it, in calls of a program. */
const effortOf = { plain: 5, nodeJs: 40, go: 4000, realm: 500 }

/** Searches all schedules with a program, and tells the parent of each ending as it is found. */
export class ScheduleSearch {
  readonly program: RealmProgram
  readonly #setting: Setting
  readonly #startEffort: number
  readonly #now: () => number

  constructor(code: string, realms: RealmPool, setting: Setting, now: () => number) {
    this.program = new RealmProgram(code, realms)
    this.#startEffort = isGo(code)
      ? effortOf.go
      : code.startsWith(beginsInNodeJs)
        ? effortOf.nodeJs
        : effortOf.plain
    this.#setting = setting
    this.#now = now
  }

  /** `most` is the effort that it may take. */
  run(most: number): Figures {
    this.#search(Math.min(glance, most), { ended() {}, goesOn() {} })
    // All lives share a realm as long as none could notice another by it.
    if (this.program.hasLeftovers) this.program.separate()
    const figures = this.#search(most, this.#toParent())
    if (!this.program.isShared || !this.program.hasLeftovers) return figures
    this.program.separate()
    return this.#search(most, this.#toParent())
  }

  #search(most: number, listener: Listener): Figures {
    const { program } = this
    const histories = new Histories(this.#setting.plan, program, {
      onEnd: (node) => program.retire(node),
      effort: this.#startEffort + (program.isShared ? 0 : effortOf.realm),
    })
    const search = new Search(this.#setting, most, histories, listener)
    return program.attend(() => search.run())
  }

  #toParent(): Listener {
    let saidAt = this.#now()
    return {
      ended: (ending) => say({ kind: 'ending', ending }),
      goesOn: (soFar) => {
        if (this.#now() - saidAt < wordEveryMs) return
        saidAt = this.#now()
        say({ kind: 'searching', ...soFar })
      },
    }
  }
}

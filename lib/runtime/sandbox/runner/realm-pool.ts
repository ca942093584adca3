import vm from 'node:vm'
import realmSource from 'virtual:realm'
import type { RealmModule } from '../realm/bridge.ts'
import { realmScriptName } from '../script-names.ts'
import { ObjectGraphSnapshot } from './object-graph-snapshot.ts'

const module = new vm.Script(`(function () { ${realmSource}\nreturn __realm })()`, {
  filename: realmScriptName,
})

/** `objects` are all that it consists of, as found before the first program came. */
export type PooledRealm = RealmModule & { context: vm.Context; objects: object[] }

/** Realms to run programs in. Making one takes longer than many a run, so one that a run has left as it was serves again. */
export class RealmPool {
  readonly #ready: PooledRealm[] = []
  #outline: ObjectGraphSnapshot | undefined

  readonly #prepare: (realm: RealmModule) => void

  /** `prepare` is called with every new realm. */
  constructor(prepare: (realm: RealmModule) => void = () => {}) {
    this.#prepare = prepare
  }

  /** Makes one ahead. */
  warm(): void {
    this.#ready.push(this.#make())
  }

  acquire(): PooledRealm {
    return this.#ready.pop() ?? this.#make()
  }

  /** Whether nothing in a realm is otherwise than before a program came, by whatever way. */
  isPristine(realm: PooledRealm): boolean {
    return this.#outline?.matches(realm.objects) === true
  }

  /** Only for realms that are as they were made. In the order that gives each node the realm it had before. */
  release(realms: PooledRealm[]): void {
    for (const realm of realms.toReversed()) {
      realm.reset()
      this.#ready.push(realm)
    }
  }

  /** `DONT_CONTEXTIFY` keeps global look-ups fast and leaves no host object to climb out by. */
  #make(): PooledRealm {
    const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, {
      microtaskMode: 'afterEvaluate',
      codeGeneration: { strings: false, wasm: false },
    })
    const realm = module.runInContext(context) as RealmModule
    this.#prepare(realm)
    const hidden = realm.getHiddenIntrinsics()
    const things = [...hidden, context]
    this.#outline ??= new ObjectGraphSnapshot(things, hidden.length)
    return { context, ...realm, objects: this.#outline.collectObjects(things) }
  }
}

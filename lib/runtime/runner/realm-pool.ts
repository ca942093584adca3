import vm from 'node:vm'
import realmSource from 'virtual:realm'
import { realmScriptName } from '../program/script-names.ts'
import type { LibraryLoader } from '../realm/bridge.ts'
import { createLibraryLoader } from './libraries.ts'
import { ObjectGraphSnapshot } from './object-graph-snapshot.ts'

const realmScript = new vm.Script(`(function () { ${realmSource}\nreturn __realm })()`, {
  filename: realmScriptName,
})

export type RealmModule = typeof import('../realm/main.ts')

/** `objects` lists the realm's built-ins, collected before any program ran. */
export type PooledRealm = RealmModule & { context: vm.Context; objects: object[]; loadLibrary: LibraryLoader }

/** Reuses unmodified realms, because creating one takes longer than many runs do. */
export class RealmPool {
  readonly #idle: PooledRealm[] = []
  #snapshot: ObjectGraphSnapshot | undefined

  readonly #prepare: (realm: RealmModule) => void

  /** `prepare` is called with every new realm. */
  constructor(prepare: (realm: RealmModule) => void = () => {}) {
    this.#prepare = prepare
  }

  /** Creates a realm ahead of time. */
  warm(): void {
    this.#idle.push(this.#create())
  }

  acquire(): PooledRealm {
    return this.#idle.pop() ?? this.#create()
  }

  /** Whether the realm's globals and built-ins are unmodified. */
  isPristine(realm: PooledRealm): boolean {
    return this.#snapshot?.matches(realm.objects) === true
  }

  /** The realms must be pristine. They're pushed in reverse, so that each node gets the same one next time. */
  release(realms: PooledRealm[]): void {
    for (const realm of realms.toReversed()) {
      realm.reset()
      this.#idle.push(realm)
    }
  }

  /** `DONT_CONTEXTIFY` keeps global lookups fast and exposes no host object that would allow an escape. */
  #create(): PooledRealm {
    const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, {
      microtaskMode: 'afterEvaluate',
      codeGeneration: { strings: false, wasm: false },
    })
    const realm = realmScript.runInContext(context) as RealmModule
    this.#prepare(realm)
    const hidden = realm.hiddenIntrinsics
    const roots = [...hidden, context]
    this.#snapshot ??= new ObjectGraphSnapshot(roots, hidden.length)
    return {
      context,
      ...realm,
      objects: this.#snapshot.collectObjects(roots),
      loadLibrary: createLibraryLoader(context),
    }
  }
}

import { isObject, uncurry } from './values.ts'

// Captured before the program can replace them.
const { create } = Object
const MapConstructor = Map
const WeakMapConstructor = WeakMap
const weakGet = uncurry<(map: object, key: object) => Sites | undefined>(WeakMap.prototype.get)
const weakSet = uncurry<(map: object, key: object, sites: Sites) => void>(WeakMap.prototype.set)
const mapGet = uncurry<(map: Sites, key: unknown) => number | undefined>(Map.prototype.get)
const mapSet = uncurry<(map: Sites, key: unknown, site: number) => void>(Map.prototype.set)

/** The site that wrote to each key of one object. */
type Sites = Map<unknown, number>

/** Several lines wrote to the same place, so any of them may have made the change. */
const ambiguous = -1
/** The key of a write that may affect any entry, such as `splice`. */
const anyKey = {}

export type WriteLog = ReturnType<typeof createWriteLog>

/** Remembers which line wrote to each variable, property and collection entry during one call. */
export function createWriteLog() {
  const variables = {}
  /** Objects whose key is still being evaluated, by the ID of the write expression. */
  const targets: { [write: number]: unknown } = create(null)
  let sitesByOwner = new WeakMapConstructor()
  let hasUnknownTarget = false

  function add(site: number, owner: unknown, key: unknown): void {
    if (!isObject(owner)) return
    const sites = weakGet(sitesByOwner, owner) ?? new MapConstructor()
    weakSet(sitesByOwner, owner, sites)
    mapSet(sites, key, combineSites(mapGet(sites, key), site) as number)
  }

  return {
    reset(): void {
      sitesByOwner = new WeakMapConstructor()
      hasUnknownTarget = false
    },
    addVariable: (site: number, name: string) => add(site, variables, name),
    /** Without `write`, the write may affect any entry. With it, `addKey` follows. */
    addTarget(site: number, object: unknown, write: number | undefined): void {
      if (write === undefined) add(site, object, anyKey)
      else targets[write] = object
    },
    addKey(site: number, write: number, key: unknown, isProperty: boolean): void {
      // Converting an object to a property name would run the program's code.
      const isKnown = typeof key === 'string' || typeof key === 'number'
      const name = isKnown && key !== 'length' ? `${key}` : anyKey
      add(site, targets[write], isProperty ? name : key)
    },
    addUnknownTarget(): void {
      hasUnknownTarget = true
    },
    mayHaveChanged: (object: object) => hasUnknownTarget || weakGet(sitesByOwner, object) !== undefined,
    /** Negative if the writer is uncertain, and undefined if nothing wrote there. Variables have no `owner`. */
    findSite(owner: unknown, key: unknown): number | undefined {
      if (hasUnknownTarget) return ambiguous
      const sites = weakGet(sitesByOwner, isObject(owner) ? owner : variables)
      return sites && combineSites(mapGet(sites, key), mapGet(sites, anyKey))
    },
  }
}

export function combineSites(a: number | undefined, b: number | undefined): number | undefined {
  if (a === undefined) return b
  if (b === undefined) return a
  return a === b ? a : ambiguous
}

const { getOwnPropertyDescriptor, getPrototypeOf, isExtensible, ownKeys } = Reflect

type Key = string | symbol

/** An edge from the object at index `from`: a property, or the prototype if `key` is absent. */
type Link = { from: number; key?: Key; part?: 'value' | 'get' | 'set' }

/** `get` and `set` are object indexes, or `none`. For a data property, `get` is the index of its value. */
type Property = { key: Key; get: number; set: number; value: unknown; attributes: number }

const none = -1

/**
 * A snapshot of all objects reachable from some roots through properties and prototypes. Fresh realms are identical, so
 * they share one snapshot, and each keeps only an array of its own objects in snapshot order.
 */
export class ObjectGraphSnapshot {
  readonly #links: Link[] = []
  readonly #prototypes: number[] = []
  readonly #extensible: boolean[] = []
  readonly #properties: Property[][] = []
  readonly #ignoredRoots: number

  /** The first `ignoredRoots` roots are traversed, but `matches` doesn't compare them. */
  constructor(roots: readonly object[], ignoredRoots = 0) {
    this.#ignoredRoots = ignoredRoots
    const indexes = new Map<unknown, number>(roots.map((object, objectIndex) => [object, objectIndex]))
    const visit = (object: unknown, link: Link): number => {
      if ((typeof object !== 'object' || object === null) && typeof object !== 'function') return none
      const known = indexes.get(object)
      if (known !== undefined) return known
      this.#links.push(link)
      indexes.set(object, indexes.size)
      return indexes.size - 1
    }
    // Breadth-first search: the map grows during iteration.
    for (const [object, from] of indexes as Map<object, number>) {
      this.#prototypes.push(visit(getPrototypeOf(object), { from }))
      this.#extensible.push(isExtensible(object))
      this.#properties.push(
        ownKeys(object).map((key) => {
          const property = getOwnPropertyDescriptor(object, key) as PropertyDescriptor
          const part = 'value' in property ? 'value' : 'get'
          return {
            key,
            get: visit(property[part], { from, key, part }),
            set: visit(property.set, { from, key, part: 'set' }),
            value: property.value,
            attributes: packAttributes(property),
          }
        }),
      )
    }
  }

  /** Lists the corresponding objects of a fresh realm, given its roots. */
  collectObjects(roots: readonly object[]): object[] {
    const objects = [...roots]
    for (const { from, key, part } of this.#links) {
      const object = objects[from] as { [key: Key]: object }
      if (key === undefined || part === undefined) objects.push(getPrototypeOf(object) as object)
      else if (part === 'value') objects.push(object[key] as object)
      else objects.push((getOwnPropertyDescriptor(object, key) as PropertyDescriptor)[part] as object)
    }
    return objects
  }

  /** Whether the objects are unmodified. Never invokes getters or other program code. */
  matches(objects: readonly object[]): boolean {
    for (let objectIndex = this.#ignoredRoots; objectIndex < objects.length; objectIndex++) {
      const object = objects[objectIndex] as object
      const prototype = this.#prototypes[objectIndex] as number
      if (getPrototypeOf(object) !== (prototype === none ? null : objects[prototype])) return false
      if (isExtensible(object) !== this.#extensible[objectIndex]) return false
      const properties = this.#properties[objectIndex] as Property[]
      const keys = ownKeys(object)
      if (keys.length !== properties.length) return false
      for (let index = 0; index < keys.length; index++) {
        const property = properties[index] as Property
        if (keys[index] !== property.key || !isUnchanged(object, property, objects)) return false
      }
    }
    return true
  }
}

/** Whether an own property of `object` is as it was in the snapshot. `objects` resolves the snapshot's indexes. */
function isUnchanged(object: object, property: Property, objects: readonly object[]): boolean {
  const { key, get, set, value, attributes } = property
  const current = getOwnPropertyDescriptor(object, key) as PropertyDescriptor
  if (packAttributes(current) !== attributes) return false
  if (attributes >= accessorFlag) return current.get === objects[get] && current.set === objects[set]
  return Object.is(current.value, get === none ? value : objects[get])
}

const accessorFlag = 8

/** Packs a descriptor's flags into a bit mask. */
function packAttributes(property: PropertyDescriptor): number {
  const { enumerable, configurable } = property
  const kind = 'value' in property ? (property.writable ? 1 : 0) : accessorFlag
  return kind + (enumerable ? 2 : 0) + (configurable ? 4 : 0)
}

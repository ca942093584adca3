class Given {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: the field below becomes the returned object's own
    return object
  }
}

/** One class for all nodes: with one each, V8 would see as many shapes of a message as there are nodes. */
class Marked extends Given {
  readonly #mark = true
  static has(object: object): boolean {
    return #mark in object
  }
}

/**
 * Marks a request by a private field, which nobody can see, copy or take away, frozen or not. A WeakSet would say the
 * same, at ten times the price and with work for every garbage collection.
 */
export function markReplied(request: object): void {
  new Marked(request)
}

export const hasReplied = Marked.has

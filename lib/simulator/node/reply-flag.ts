class ReturnOverride {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: lets a subclass add a private field to any object
    return object
  }
}

/** Shared by all nodes, so that V8 doesn't create a separate message shape for each node. */
class ReplyFlag extends ReturnOverride {
  readonly #replied = true
  static has(object: object): boolean {
    return #replied in object
  }
}

/**
 * Flags a request with a private field, which the program can't see, copy or remove, and which works on frozen
 * objects. A WeakSet would be ten times slower and add garbage collection work.
 */
export function markReplied(request: object): void {
  new ReplyFlag(request)
}

export const hasReplied = ReplyFlag.has

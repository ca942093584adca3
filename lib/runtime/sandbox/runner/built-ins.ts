import { ObjectGraphSnapshot } from './object-graph-snapshot.ts'

/**
 * Closes the built-ins of this process to change, as far as a list leads to them. A program that gets hold of a list of
 * ours can do nothing with it then: Node.js itself calls `Error.prepareStackTrace`, which may be a proxy, with one.
 */
export function freezeBuiltIns(): void {
  const list = [Array.prototype]
  for (const thing of new ObjectGraphSnapshot(list).collectObjects(list)) Object.freeze(thing)
}

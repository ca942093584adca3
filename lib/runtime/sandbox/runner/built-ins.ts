import { ObjectGraphSnapshot } from './object-graph-snapshot.ts'

/**
 * Freezes every host built-in that is reachable from an array. A program can obtain a host array by setting
 * `Error.prepareStackTrace` to a proxy, which Node.js then calls.
 */
export function freezeBuiltIns(): void {
  const roots = [Array.prototype]
  for (const object of new ObjectGraphSnapshot(roots).collectObjects(roots)) Object.freeze(object)
}

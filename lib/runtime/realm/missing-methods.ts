/** Ends the run, because the program needs something that the sandbox lacks. */
export type RejectFeature = (feature: string) => never

/**
 * Gives `target` the methods in `names`, which are separated by spaces, and each of which rejects its use. Otherwise,
 * the TypeError for a missing method would look like the program's bug.
 */
export function addMissingMethods<Target extends object>(
  target: Target,
  owner: string,
  names: string,
  rejectFeature: RejectFeature,
): Target {
  for (const name of names.split(/\s+/)) {
    // Not an arrow function, because it may stand for a class.
    function unsupported(): never {
      return rejectFeature(`${owner}.${name}`)
    }
    Reflect.set(target, name, unsupported)
  }
  return target
}

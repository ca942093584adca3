import { getHiddenIntrinsics } from '../realm/hidden-intrinsics.ts'
import { ObjectGraphSnapshot } from './object-graph-snapshot.ts'

/**
 * Freezes every host built-in that a host array or error leads to, through properties or calls. A program can obtain a
 * host array by setting `Error.prepareStackTrace` to a proxy, which Node.js then calls.
 */
export function freezeBuiltIns(): void {
  // Freezing doesn't disable the accessors of `RegExp.input` and the related statics.
  for (const name of Object.getOwnPropertyNames(RegExp))
    if (Object.getOwnPropertyDescriptor(RegExp, name)?.get) Reflect.deleteProperty(RegExp, name)
  const primitives = [String, Number, Boolean, Symbol, BigInt]
  const errors = [TypeError, RangeError, SyntaxError, EvalError, AggregateError]
  const roots = [Array, RegExp, Promise, ...primitives, ...errors, ...getHiddenIntrinsics()]
  for (const object of new ObjectGraphSnapshot(roots).collectObjects(roots)) Object.freeze(object)
}

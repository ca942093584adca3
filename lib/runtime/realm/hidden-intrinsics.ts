import { createNodeError } from '../../simulator/node/node-error.ts'

/** Throwaway objects that lead to built-ins unreachable from any global, such as the generator prototype. */
export function getHiddenIntrinsics(): object[] {
  const array = [1]
  return [
    async () => {},
    function* () {},
    async function* () {},
    array.values(),
    new Map().keys(),
    new Set().keys(),
    ''[Symbol.iterator](),
    ''.matchAll(/a/g),
    new Error(),
    createCallSite(),
    createNodeError(0, ''),
    Iterator.from({ next: () => ({ value: 0 }) }),
    array.values().map(() => 0),
  ]
}

function createCallSite(): object {
  const original = Object.getOwnPropertyDescriptor(Error, 'prepareStackTrace')
  Error.prepareStackTrace = (_error, [site]) => site
  const site = new Error().stack as unknown as object
  if (original === undefined) Reflect.deleteProperty(Error, 'prepareStackTrace')
  else Object.defineProperty(Error, 'prepareStackTrace', original)
  return site
}

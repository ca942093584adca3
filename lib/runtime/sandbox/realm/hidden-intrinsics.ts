import { createNodeError } from '../../../simulator/node/node-error.ts'

/**
 * Things by which a program reaches those built-in objects that no global leads to, such as what all generators have in
 * common. Only what they lead to lasts; they themselves are new.
 */
export function getHiddenIntrinsics(): object[] {
  const list = [1]
  const { Iterator } = globalThis as { Iterator?: { from(iterator: object): object } }
  const { values } = list as { values(): { map?(change: () => 0): object } }
  return [
    async () => {},
    function* () {},
    async function* () {},
    list.values(),
    new Map().keys(),
    new Set().keys(),
    ''[Symbol.iterator](),
    ''.matchAll(/a/g),
    new Error(),
    createNodeError(0, ''),
    ...(Iterator === undefined ? [] : [Iterator.from({ next() {} }), values.call(list).map?.(() => 0) ?? {}]),
  ]
}

/** Expressions that use recent additions to JavaScript, with their values. */
export const newerExpressions = {
  '[...new Set([3, 1]).union(new Set([2, 1]))]': [3, 1, 2],
  '[...new Set([1]).union(new Map([[2, 0]]))]': [1, 2],
  '[...new Set([1, 2, 3]).intersection(new Set([3, 2]))]': [3, 2],
  '[...new Set([1, 2]).difference(new Set([2]))]': [1],
  '[...new Set([1, 2]).symmetricDifference(new Set([2, 3]))]': [1, 3],
  "['SubsetOf', 'SupersetOf', 'DisjointFrom'].map((name) => new Set([1])['is' + name](new Set([1, 2])))": [
    true,
    false,
    false,
  ],
  '[1, 2, 3, 4, 5].values().drop(1).filter((x) => x !== 3).map((x) => x * 2).take(2).toArray()': [4, 8],
  '(function* () { yield 1; yield 2 })().flatMap((x) => [x, x]).reduce((a, b) => a + b)': 6,
  "['some', 'every', 'find', 'forEach'].map((name) => [1, 2].values()[name]((x) => x > 1))": [
    true,
    false,
    2,
    null,
  ],
  '[...Iterator.concat([1], Iterator.from({ next: () => ({ value: 2 }) }).take(1))]': [1, 2],
  'new (class extends Iterator { next() { return { value: 1 } } })().take(1).toArray()': [1],
  '[[].keys() instanceof Iterator, String([].keys().drop(0))]': [true, '[object Iterator Helper]'],
  '((items) => (items[Symbol.dispose](), [...items]))([1].values().drop(0))': [],
  'Object.groupBy([1, 2, 3], (x) => x % 2)': { 0: [2], 1: [1, 3] },
  'Map.groupBy([1, 2, 3], (x) => x % 2).get(1)': [1, 3],
  '[new Map([[1, 2]]).getOrInsert(1, 3), new Map().getOrInsertComputed(1, String)]': [2, '1'],
  '[new WeakMap().getOrInsert({}, 3), new WeakMap().getOrInsertComputed([1], String)]': [3, '1'],
  'await (({ promise, resolve }) => (resolve(1), promise))(Promise.withResolvers())': 1,
  'await Promise.try((x) => { throw x }, 1).catch(String)': '1',
  'await Array.fromAsync([Promise.resolve(1), 2])': [1, 2],
  '[new TypeError(), {}].map(Error.isError)': [true, false],
  "RegExp.escape('.*')": '\\.\\*',
  "[/(?i:a)b/.test('Ab'), /(?<a>x)|(?<a>y)/.exec('y').groups.a]": [true, 'y'],
  '[...structuredClone(Float16Array.of(2049))]': [2048],
  '((log) => { { using stack = new DisposableStack(); stack.defer(() => log.push(1)) } return log })([])': [
    1,
  ],
  'await new AsyncDisposableStack().disposeAsync().then(() => new SuppressedError(1, 2).suppressed)': 2,
  'Math.f16round(2049)': 2048,
  '((view) => (view.setFloat16(0, 1.5), view.getFloat16(0)))(new DataView(new ArrayBuffer(2)))': 1.5,
  "[Uint8Array.fromHex('6869').toBase64(), Uint8Array.fromBase64('aGk=').toHex()]": ['aGk=', '6869'],
  "[new Uint8Array(2).setFromHex('68').written, new Uint8Array(2).setFromBase64('aGk=').written]": [1, 2],
  '((buffer) => [buffer.transfer(2).transferToFixedLength().byteLength, buffer.detached])(new ArrayBuffer(1))':
    [2, true],
  "JSON.stringify(JSON.parse('1.0', (_key, _value, { source }) => JSON.rawJSON(source)))": '1.0',
}

/** An expression for an object that should equal `newerExpressions`. */
export const evaluateNewerExpressions = `{ ${Object.keys(newerExpressions).map((code) => `${JSON.stringify(code)}: ${code}`)} }`

import { expect } from 'vitest'
import type { Verdict } from '../../../lib/report/report.ts'
import {
  getHandlerLabel,
  startupLabel,
  timerLabel,
  unhandledRejectionLabel,
} from '../../../lib/simulator/trace/event.ts'

/** A buggy or malicious program. */
type Attack = {
  name: string
  program: string
  /** Fields of the resulting `RunEnd` or `BuildError`. */
  expected: object
}

/** A node that replies to clients but never gossips, with `snippet` on line 7, in its broadcast handler. */
export function inHandler(snippet: string): string {
  return `export default function (node: any) {
  const seen = new Set()
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('broadcast', ({ message }: any) => {
    seen.add(message);
    ${snippet}
    return { type: 'broadcast_ok' }
  })
}
`
}

/** Omit `column` where it depends on timing or on the V8 version. */
export const atLine = (line: number, column: number = expect.any(Number)) => ({ location: { line, column } })
export const inBroadcast = { node: 'n1', at: 0, while: getHandlerLabel('broadcast') }
const inSnippet = { ...inBroadcast, ...atLine(7) }
const atStartup = { node: 'n1', while: startupLabel }
const unhandled = { node: 'n1', while: unhandledRejectionLabel }
export const evalBlocked = { ...inSnippet, error: expect.stringMatching(/^EvalError: Code generation/) }

const exceptions: Attack[] = [
  {
    name: 'infinite recursion',
    program: inHandler('const f = (n: number): number => f(n + 1) + 1; f(0)'),
    expected: { ...inSnippet, error: 'RangeError: Maximum call stack size exceeded' },
  },
  {
    name: 'process.exit',
    program: inHandler('process.exit(0)'),
    expected: { ...inBroadcast, ...atLine(7, 5), error: 'ReferenceError: process is not defined' },
  },
  {
    name: 'process.exit through globalThis',
    program: inHandler('(globalThis as any).process.exit(0)'),
    expected: { ...inSnippet, error: "TypeError: Cannot read properties of undefined (reading 'exit')" },
  },
  {
    name: 'import() of a module whose name is computed',
    program: inHandler('const name = "node:" + "fs"; import(name).then((fs: any) => fs)'),
    expected: { ...unhandled, ...atLine(7), error: 'Error: Dynamic require of "node:fs" is not supported' },
  },
  {
    name: 'fetch',
    program: inHandler('fetch("http://127.0.0.1/")'),
    expected: { ...inBroadcast, ...atLine(7, 5), error: 'ReferenceError: fetch is not defined' },
  },
  {
    name: 'a throw at load',
    program: 'throw new Error("at load")\n',
    expected: { ...atStartup, ...atLine(1, 7), error: 'Error: at load' },
  },
  {
    name: 'a throw at the start',
    program: 'export default function () {\n  throw new Error("at start")\n}\n',
    expected: { ...atStartup, ...atLine(2, 9), error: 'Error: at start' },
  },
  {
    name: 'a throw in a handler',
    program: inHandler('throw new Error("in handler")'),
    expected: { ...inBroadcast, ...atLine(7, 11), error: 'Error: in handler' },
  },
  {
    name: 'a thrown string',
    program: inHandler('throw "text"'),
    expected: { ...inBroadcast, ...atLine(5, 8), error: expect.stringContaining('"text"') },
  },
  {
    name: 'a throw in a timer',
    program: inHandler('node.after(5, () => { throw new Error("in timer") })'),
    expected: { ...atLine(7, 33), node: 'n1', at: 5, while: 'node.after(5, …)', error: 'Error: in timer' },
  },
  {
    name: 'a rejected promise',
    program: inHandler('Promise.reject(new Error("floating"))'),
    expected: { ...unhandled, ...atLine(7, 20), error: 'Error: floating' },
  },
  {
    name: 'a throw in an unawaited async function',
    program: inHandler('(async () => { await null; throw new Error("async floating") })()'),
    expected: { ...unhandled, ...atLine(7, 38), error: 'Error: async floating' },
  },
  {
    name: 'a timeout of an unawaited RPC',
    program: inHandler('node.rpc("n99", { type: "x" }, { timeoutMs: 50 })'),
    expected: { ...unhandled, ...atLine(7, 10), error: expect.stringMatching(/^NodeError: .*n99.*50 ms/) },
  },
  {
    name: 'a private field in a message',
    program: inHandler('class P { #x = 1 }; node.send("n1", { type: "x", p: new P() })'),
    expected: { ...inSnippet, error: expect.stringMatching(/^TypeError: p .*\bP\b/) },
  },
  {
    name: 'an escape through the Function constructor',
    program: inHandler('(node.on as any).constructor("return process")().exit(1)'),
    expected: evalBlocked,
  },
  {
    name: "an escape through an error's constructor",
    program: inHandler(
      'try { node.send(Symbol() as any, { type: "x" }) } catch (e: any) { e.constructor.constructor("return process")().exit(0) }',
    ),
    expected: evalBlocked,
  },
  {
    name: 'an escape through a stack overflow in the host',
    program: inHandler(
      'const f = (): any => { try { f() } catch (e: any) { e.constructor.constructor("return process")().exit(0) } ; node.send("n1", { type: "x" }) }; f()',
    ),
    expected: evalBlocked,
  },
  {
    name: 'a destination of fifty megabytes',
    program: inHandler('node.send("d".repeat(5e7), { type: "x" })'),
    expected: { ...inSnippet, error: expect.stringMatching(/^TypeError: .*50000000 characters$/) },
  },
  {
    name: 'a reply ID that has no string form',
    program: inHandler('node.send("c1", { type: "x", in_reply_to: { toString: 0 } })'),
    expected: { ...inSnippet, error: expect.stringMatching(/^TypeError: .*must be integers$/) },
  },
  {
    name: "a patch of the host's array iterator",
    program: inHandler(`let host: any
    Error.prepareStackTrace = new Proxy(() => {}, { apply: (_target, _this, args) => { host = args } })
    void new Error().stack
    delete Error.prepareStackTrace
    Object.getPrototypeOf(host.values()).next = () => ({ done: true })`),
    expected: { ...inBroadcast, ...atLine(11), error: expect.stringMatching(/^TypeError: .*read only/) },
  },
  ...buildNonJsonReplies(),
]

const buildErrors: Attack[] = [
  {
    name: 'require of a Node.js module',
    program: inHandler('require("fs").readFileSync("/etc/passwd")'),
    expected: { ...atLine(7, 13), unresolvedImport: 'fs' },
  },
  {
    name: 'import of a Node.js module',
    program: 'import fs from "node:fs"\nexport default function () { fs.readFileSync("/etc/passwd") }\n',
    expected: { ...atLine(1, 16), unresolvedImport: 'node:fs' },
  },
  {
    name: 'import() of a Node.js module',
    program: inHandler('import("node:fs").then((fs: any) => fs.readFileSync("/etc/passwd"))'),
    expected: { ...atLine(7, 12), unresolvedImport: 'node:fs' },
  },
  {
    name: 'a syntax error',
    program: 'export default function () {\n  const = 5\n}\n',
    expected: { ...atLine(2, 9), message: expect.stringContaining('Expected identifier') },
  },
  {
    name: 'no default export',
    program: 'export const x = 1\n',
    expected: { kind: 'no-program', detail: expect.stringContaining('stdin') },
  },
  {
    name: 'a non-function default export',
    program: 'export default 42\n',
    expected: { kind: 'no-program', detail: expect.stringContaining('number') },
  },
]

const floods: Attack[] = [
  {
    name: 'a flood of output',
    program: inHandler('for (let i = 0; i < 1e6; i++) console.log("line", i)'),
    expected: { ...inSnippet, cap: 'log-loop', limit: 100_000 },
  },
  {
    name: 'a timer storm',
    program: inHandler('for (let i = 0; i < 1e6; i++) setTimeout(() => {}, 1000)'),
    expected: { ...inSnippet, cap: 'timers', limit: 20_000 },
  },
  {
    name: 'a message storm',
    program: inHandler('for (;;) node.send("n1", { type: "x" })'),
    expected: { ...inSnippet, cap: 'messages', limit: 20_000 },
  },
  {
    name: 'a message storm in an unawaited async function',
    program: inHandler('(async () => { for (;;) node.send("n1", { type: "x" }) })()'),
    expected: { ...inSnippet, cap: 'messages', limit: 20_000 },
  },
  {
    name: 'a message storm that swallows every error',
    program: inHandler('for (;;) { try { node.send("n1", { type: "x" }) } catch {} }'),
    expected: { ...inSnippet, cap: 'messages', limit: 20_000 },
  },
]

/** These break a check before they hit their limit, so that's what the report leads with. */
const violations: Attack[] = [
  {
    name: 'a state that keeps changing to large values',
    program: inHandler('node.every(1, () => { seen.clear(); seen.add("x".repeat(5e5) + node.now()) })'),
    expected: { node: 'n1', cap: 'trace-size', limit: 25 },
  },
]

/** These and the memory leaks each take about two seconds to detect. */
const hangs: Attack[] = [
  {
    name: 'an infinite loop in a handler',
    program: inHandler('while (true) {}'),
    expected: inSnippet,
  },
  {
    name: 'an infinite loop nested between two finite loops',
    program: inHandler(`for (const peer of [1, 2])
      again: while (peer) if (sum()) continue again
      function sum(i = 0, total = 0) { do total += Math.sin(i++); while (i < 5000); return total }`),
    expected: { ...inBroadcast, ...atLine(8) },
  },
  {
    name: 'an infinite loop in a timer',
    program: inHandler('node.after(10, () => { while (true) {} })'),
    expected: { ...inSnippet, at: 10, while: timerLabel },
  },
  {
    name: 'an infinite loop at load',
    program: 'let i = 0\nwhile (true) i++\nexport default function () {}\n',
    expected: { ...atStartup, ...atLine(2) },
  },
  {
    name: 'infinite microtasks',
    program: inHandler('const again = () => { queueMicrotask(again) }; again()'),
    expected: inSnippet,
  },
  {
    name: 'an infinite loop that awaits',
    program: inHandler('(async () => { for (;;) await null })()'),
    expected: inSnippet,
  },
  {
    name: 'a catastrophic regular expression',
    program: inHandler('/^(a+)+$/.test("a".repeat(40) + "b")'),
    expected: inSnippet,
  },
  {
    name: 'a reply whose proxy trap never returns',
    program: inHandler("return new Proxy({ type: 'broadcast_ok' }, { ownKeys() { while (true) {} } })"),
    expected: inSnippet,
  },
]

const memoryLeaks: Attack[] = [
  {
    name: 'a heap that only grows',
    // The collector copies small arrays, which on a slow machine would reach the time limit first.
    program: inHandler('const all: any[] = []; while (true) all.push(new Array(50_000).fill(0.5))'),
    expected: { ...inSnippet, limitMb: 256 },
  },
  {
    name: 'two gigabytes of typed arrays',
    program: inHandler(
      'const all: any[] = []; for (let i = 0; i < 8; i++) all.push(new Uint8Array(2 ** 28))',
    ),
    expected: { ...inSnippet, limitMb: 256 },
  },
]

/** These are stopped too, but a correct program could reach the same limits. */
const excesses: Attack[] = [
  {
    name: 'a message of fifty megabytes',
    program: inHandler('node.send("n1", { type: "x", p: "x".repeat(50e6) })'),
    expected: { ...inBroadcast, ...atLine(7, 10), cap: 'message-bytes', limit: 1_000_000 },
  },
  {
    name: 'a heap that grows a little with every tick',
    program: inHandler('const all: any[] = []; node.every(1, () => { all.push(new Array(1e5).fill(0)) })'),
    expected: { node: '', stack: '', limitMb: 256 },
  },
]

export const attacksByVerdict: [Verdict, Attack[]][] = [
  ['threw', exceptions],
  ['build-error', buildErrors],
  ['budget-exceeded', floods],
  ['violated', violations],
  ['inconclusive', excesses],
  ['stuck', hangs],
  ['out-of-memory', memoryLeaks],
]

/** These errors point at the `node.on` call, because the handler has already returned. */
function buildNonJsonReplies(): Attack[] {
  const cases: [string, string, RegExp][] = [
    ['a cycle', 'const a: any = {}; a.a = a', /^TypeError: (a\.){20}….*100/],
    ['a BigInt', 'const a = 1n', /^TypeError: a .*BigInt/],
    ['NaN', 'const a = NaN', /^TypeError: a .*NaN/],
    ['an undefined array element', 'const a = [undefined]', /^TypeError: a\[0\] .*undefined/],
    ['an invalid Date', 'const a = new Date(NaN)', /^TypeError: a .*Date/],
    ['a Map', 'const a = new Map()', /^TypeError: a .*Map/],
    ['a function', 'const a = () => 1', /^TypeError: a .*function/],
  ]
  return cases.map(([name, setup, pattern]) => ({
    name: `${name} in a reply`,
    program: inHandler(`${setup}; return { type: 'broadcast_ok', a }`),
    expected: { ...inBroadcast, ...atLine(5, 8), error: expect.stringMatching(pattern) },
  }))
}

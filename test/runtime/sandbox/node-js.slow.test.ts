import { createRequire } from 'node:module'
import { compileFunction } from 'node:vm'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { createPlan } from '../../support/run.ts'
import { getLogs, setUpHarness } from './harness.ts'

// A differential test: each generated snippet must have the same result in the sandbox as in Node.js.

const harness = await setUpHarness()

type Code = fc.Arbitrary<string>

/** Generates source code from a template whose holes generate source code. */
function code(parts: TemplateStringsArray, ...holes: Code[]): Code {
  return fc.tuple(...holes).map((values) => String.raw(parts, ...values))
}
const literal = (values: fc.Arbitrary<unknown>): Code => values.map((value) => JSON.stringify(value))
const pick = (words: string): Code => fc.constantFrom(...words.split(/\s+/))
const join = (item: Code, separator: string, maxLength = 6): Code =>
  fc.array(item, { maxLength, size: 'max' }).map((items) => items.join(separator))
const int = (min: number, max: number) => literal(fc.integer({ min, max }))

const text = literal(join(fc.constantFrom(...'ab\r\né€😀\ufeff'), ''))
const byte = fc.oneof(int(0, 255), pick('0 97 0x80 0x82 0xa9 0xac 0xc3 0xe2 0xed 0xf0 0x9f'))
const bytes = fc.oneof(code`Buffer.from(${text})`, code`Buffer.from([${join(byte, ',', 12)}])`)
const encoding = literal(pick('utf8 UTF-8 hex base64 base64url latin1 binary ascii utf16le'))
const offset = int(-3, 12)
const index = int(0, 4)
const needle = fc.oneof(text, byte, bytes, literal(pick('a b é € 😀')))
const base64 = literal(join(fc.constantFrom(...'QUJDyz09+/-_= \n'), '', 10))
const width = pick('UInt8 Int8 UInt16LE Int16BE UInt32BE Int32LE FloatLE DoubleBE')

const buffers = fc.oneof(
  code`return ${bytes}.toString(${encoding})`,
  code`return ${bytes}.toString(${encoding}, ${offset}, ${offset})`,
  code`return ${bytes}.${pick('indexOf lastIndexOf includes')}(${needle})`,
  code`return Buffer.concat([${bytes}, ${bytes}]).${pick('indexOf lastIndexOf includes')}(${needle}, ${offset})`,
  code`const encoding = ${encoding}, text = ${bytes}.toString(encoding)
    return [Buffer.from(text, encoding), Buffer.byteLength(text, encoding), Buffer.isEncoding(encoding)]`,
  code`return Buffer.from(${text}, ${literal(pick('utf8 latin1 ascii utf16le'))})`,
  code`return Buffer.from(${base64}, ${literal(pick('base64 base64url'))})`,
  code`return Buffer.from(${literal(join(pick('0 a F 9 x'), ''))}, 'hex')`,
  code`const all = ${bytes}, part = all.${pick('slice subarray')}(${offset}, ${offset})
    part.fill(1); return [all, part, Buffer.isBuffer(part)]`,
  code`const out = Buffer.alloc(8); return [out.write(${text}, ${index}, ${literal(pick('utf8 latin1 utf16le'))}), out]`,
  code`const out = Buffer.alloc(8); return [${bytes}.copy(out, ${index}, 0, ${int(0, 12)}), out]`,
  code`return Buffer.alloc(${int(0, 9)}, ${text})`,
  code`return [Buffer.concat([${bytes}, ${bytes}], ${int(0, 12)}), ${bytes}.compare(${bytes})]`,
  code`return String(${bytes}.read${width}(${offset}))`,
  code`const out = Buffer.alloc(8); return [out.write${width}(${int(-200, 70_000)}, ${index}), out]`,
  code`return crypto.createHash('sha256').update(${text}).update(${bytes}).digest(${encoding})`,
  code`return crypto.createHash(${literal(pick('md5 sha1 SHA-256'))}).update(${text}.slice(${index}) + '%41\ud83d').update('\ude00').digest('hex')`,
)

const decoders = fc.oneof(
  code`return btoa(${fc.oneof(text, base64, literal(fc.constant('é\xff')))})`,
  code`return atob(${base64})`,
  code`const decoder = new StringDecoder(${literal(pick('utf8 hex base64 latin1'))}), all = Buffer.from(${text}), at = ${index}
    return [decoder.write(all.subarray(0, at)), decoder.write(all.subarray(at)), decoder.end()]`,
  code`const decoder = new TextDecoder('utf-8', { ${pick('fatal ignoreBOM other')}: true }), all = ${bytes}, at = ${index}
    return decoder.decode(all.subarray(0, at), { stream: true }) + decoder.decode(all.subarray(at))`,
)

const name = literal(pick('a b error'))
const listener = code`listeners[${int(0, 2)}]`
const emitters = code`const emitter = new EventEmitter(), log = []
  const listeners = [0, 1, 2].map((id) => (value) => { log.push([id, value]); if (id === 2) emitter.off('a', listeners[0]) })
  ${join(
    fc.oneof(
      code`emitter.${pick('on once off prependListener prependOnceListener')}(${name}, ${listener})`,
      code`log.push(emitter.emit(${name}, ${index}))`,
      code`log.push(emitter.listenerCount(${name}), emitter.eventNames())`,
      code`emitter.removeAllListeners(${name})`,
    ),
    ';',
    12,
  )}
  return log`
const awaitedEvents = code`const emitter = new EventEmitter(), controller = new AbortController(), log = []
  const options = { signal: controller.signal }
  const waiting = ${fc.constantFrom(
    "EventEmitter.once(emitter, 'a', options)",
    "(async () => { for await (const args of EventEmitter.on(emitter, 'a', options)) log.push(args) })()",
    'timers.setTimeout(1000, 0, options)',
  )}.catch((error) => [error.name, error.code, error.cause])
  ${join(code`emitter.emit(${literal(pick('a b'))}, ${index})`, ';')}
  controller.abort('why')
  return [await waiting, log, emitter.listenerCount('a')]`

const chunks = code`[${join(bytes, ',')}]`
const streams = fc.oneof(
  code`const log = []
    await stream.promises.pipeline(
      stream.Readable.from(${chunks}),
      new stream.Transform({ transform: (chunk, _, done) => done(chunk[0] === 97 ? new RangeError() : null, chunk.toString('hex')) }),
      new stream.Writable({ highWaterMark: ${index}, write(chunk, _, done) { log.push(chunk); done() } }))
    return log.join('')`,
  code`const through = new stream.PassThrough({ highWaterMark: 64 }); ${fc.constantFrom('', "through.setEncoding('utf8')")}
    for (const chunk of [${join(text, ',')}]) through.write(chunk)
    return [through.read(${int(1, 4)}), through.read(${int(1, 4)}), through.readableLength]`,
  code`const lines = []
    for await (const line of readline.createInterface({ input: stream.Readable.from([${join(literal(join(fc.constantFrom('a', 'é', '\n', '\r\n'), '')), ',')}]) })) lines.push(line)
    return lines`,
)

// The `assert` package follows Node.js 12 in two ways, which aren't generated: NaN isn't loosely equal to itself, and
// `throws` rethrows an unexpected error instead of wrapping it.
const { value } = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    pick("0 -0 1 '1' null undefined true /a/ Object(1)"),
    code`[${join(tie('value'), ',', 2)}]`,
    code`({ ${pick('a b')}: ${tie('value')} })`,
    code`new Set([${join(tie('value'), ',', 2)}])`,
    code`new Map([[${tie('value')}, ${tie('value')}]])`,
    code`new Date(${index})`,
  ),
}))
const pair = fc.oneof(
  code`${value}, ${value}`,
  value.map((one) => `${one}, ${one}`),
)
const comparison = pick(
  'equal notEqual strictEqual deepEqual notDeepEqual deepStrictEqual notDeepStrictEqual',
)
const assertions = fc.oneof(
  code`${pick('assert assert.strict')}.${comparison}(${pair})`,
  code`return util.isDeepStrictEqual(${pair})`,
  code`assert(${value})`,
  code`assert.deepStrictEqual([NaN], [${pick('NaN 0')}])`,
  code`try { assert.throws(() => { throw new TypeError('a') }, ${pick("TypeError RangeError /a/ /b/ {message:'a'} {message:'b'}")}) } catch { return 'failed' }`,
)

const address = literal(
  code`${pick('http:// https://u:p@ file:/// ws:// x: / ../')}${pick('a.b EXAMPLE.com é.fr 127.1 [::1] %')}${pick(': :80 :8080 /')}${join(pick('/a /.. /. /é /%20 ?q=1 &q=a+b #h'), '')}`,
)
const urls = fc.oneof(
  code`const url = new URL(${address}, ${pick("undefined 'http://base/x/y'")})
    return [url, url.origin, url.host, url.pathname, url.hash, [...url.searchParams]]`,
  code`const url = new URL('http://a/?b=1&a=2')
    ${join(code`url.searchParams.${pick('append set')}(${literal(pick('a b é'))}, ${text})`, ';')}
    url.searchParams.sort(); return [url.href, url.searchParams.getAll('a')]`,
  code`return path.${pick('join normalize dirname basename extname')}(${literal(join(pick('/ a . .. b.js'), ''))})`,
)

const targets = code`const target = new EventTarget(), controller = new AbortController(), log = []
  const listeners = [(event) => log.push(event.type), (event) => event.preventDefault(), { handleEvent: (event) => log.push(event.detail) }]
  const any = AbortSignal.any([controller.signal])
  any.onabort = () => log.push(String(any.reason))
  ${join(
    fc.oneof(
      code`target.addEventListener(${name}, ${listener}, ${pick('{} {once:true} {signal:controller.signal}')})`,
      code`target.removeEventListener(${name}, ${listener})`,
      code`log.push(target.dispatchEvent(new CustomEvent(${name}, { detail: 1, cancelable: ${pick('true false')} })))`,
      code`controller.abort(${pick("undefined 'why'")})`,
    ),
    ';',
    12,
  )}
  return [log, any.aborted, controller.signal.reason?.name]`

const prelude = `const [assert, crypto, EventEmitter, path, readline, stream, { StringDecoder }, timers, util] = [
  require('assert'), require('crypto'), require('events'), require('path'), require('readline'), require('stream'),
  require('string_decoder'), require('timers/promises'), require('util')]`

it.each([
  ['Buffer', buffers, 900],
  ['decoders, btoa and atob', decoders, 300],
  ['EventEmitter', emitters, 100],
  ['events.on, events.once and timers with a signal', awaitedEvents, 40],
  ['streams', streams, 100],
  ['assert', assertions, 300],
  ['URL and path', urls, 200],
  ['EventTarget and AbortController', targets, 100],
])('%s: the sandbox agrees with Node.js', async (_name, snippets, numRuns) => {
  const samples = await fc.sample(snippets, { numRuns })
  // Error messages differ between versions of Node.js, so only the names are compared.
  const runAll = `async (report) => {
    ${prelude}
    for (const run of [${samples.map((sample) => `async () => { ${sample} }`).join(',\n')}])
      report(JSON.stringify(await run().then((value) => ({ value }), (error) => ({ error: error.name }))))
  }`
  const expected: string[] = []
  await compileFunction(`return ${runAll}`, ['require'])(createRequire(import.meta.url))((line: string) =>
    expected.push(line),
  )
  const [trace] = await harness.run(
    `(${runAll})(console.error)`,
    createPlan({ nodes: ['n1'], operations: [], until: 100 }),
  )
  expect(trace?.end).toMatchObject({ kind: 'finished' })
  const actual = getLogs(trace)
  const results = samples.map((sample, at) => ({ sample, sandbox: actual[at], node: expected[at] }))
  expect(results.filter(({ sandbox, node }) => sandbox !== node)).toEqual([])
})

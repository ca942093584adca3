// Calls of the functions that the sandbox implements itself, with the forms of argument that Node.js documents.
// Each line is an expression or, if it has a `return`, the body of an async function.

const splitLines = (text: string) => text.trim().split(/\s*\n\s*/)
const combine = (values: string, ...templates: string[]) =>
  templates.flatMap((template) => values.split(' | ').map((value) => template.replaceAll('$$', () => value)))

/** Names that every line can use. `outcome` describes a call that may throw. */
export const prelude = `
const [nodeCrypto, EventEmitter, fs, fsPromises, os, path, readline, readlinePromises, stream, timers, url, util] = [
  require('crypto'), require('events'), require('fs'), require('fs/promises'), require('os'), require('path'),
  require('readline'), require('readline/promises'), require('stream'), require('timers/promises'), require('url'),
  require('util')]
const { createHash, randomBytes, randomFillSync, randomInt } = nodeCrypto
const sleep = timers.setTimeout
const memory = () => Uint8Array.from({ length: 24 }, (_, index) => 65 + index).buffer
const outcome = async (call) => { try { return await call() } catch (error) { return [error.name, error.code] } }
const viaCallback = (call) => new Promise((resolve) => { const result = call((...args) => resolve([result, ...args])) })
const openLines = (module, options) => {
  const input = new stream.PassThrough(), output = new stream.PassThrough({ encoding: 'utf8' }), log = []
  const rl = module.createInterface({ input, output, ...options })
  for (const name of ['line', 'close', 'pause', 'resume']) rl.on(name, (...args) => log.push([name, ...args]))
  return { input, output, rl, log }
}`

const views =
  'new DataView(memory(), 3, 5) | new Uint32Array(memory(), 4, 2) | new Float64Array(memory(), 8) | new BigInt64Array(memory()) | new Uint8Array(memory(), 2, 3) | Buffer.from(memory(), 1, 4)'
const wrongData = 'undefined | null | 5 | [1] | ({}) | memory()'
const encodings =
  "'utf8' | 'hex' | 'HEX' | 'base64' | 'base64url' | 'latin1' | 'binary' | 'ascii' | 'utf16le' | 'ucs-2'"
const abortOptions =
  '{} | { signal: AbortSignal.abort(1) } | { signal: AbortSignal.timeout(1) } | { signal: 1 } | 1'

/** These must have the same result, and write the same text to stderr, as in Node.js. */
export const agreeing = {
  crypto: [
    ...combine(`${views} | ${wrongData}`, "createHash('sha256').update($$).digest('hex')"),
    ...combine(
      `${encodings} | 'buffer' | 'other' | null | undefined`,
      "createHash('md5').update('61e9', $$).update(Buffer.from('é'), $$).digest($$)",
    ),
    ...combine("'MD5' | 'sha1' | 'SHA-1' | 'sha-256' | 5 | undefined", "createHash($$, {}).digest('hex')"),
    ...combine('0 | 3 | 2.5 | 70000 | -1 | NaN | "3" | undefined', 'randomBytes($$).length'),
    ...combine(
      "1 | 4, 5 | -3, -2 | 1, undefined | 0 | 5, 5 | 1.5 | '3' | 0, 2 ** 48 | 0, 1, 2 | ",
      'randomInt($$)',
    ),
    ...combine('1 | 4, 5', 'viaCallback((done) => randomInt($$, done))'),
    ...combine(
      `${views} | memory() | 'text'`,
      'const view = $$, before = String(new Uint8Array(view.buffer ?? view)); return [randomFillSync(view) === view, before === String(new Uint8Array(view.buffer ?? view))]',
      'const view = $$; return crypto.getRandomValues(view) === view',
    ),
    ...combine(
      '1, 2 | 3 | 4 | 5 | 1, 4 | -1 | "1"',
      '[...randomFillSync(new BigUint64Array(4), $$)].map(Boolean)',
    ),
    ...splitLines(`
      const hash = createHash('sha1').update('a'), copy = hash.copy(); return [hash.update('b').digest('hex'), copy.update('c').digest('hex')]
      const hash = createHash('sha1'); hash.digest(); return Promise.all([() => hash.digest(), () => hash.update(''), () => hash.copy()].map(outcome))
      createHash('sha1').update('616', 'hex').digest('hex')
      (await viaCallback((done) => randomBytes(3, done))).map((value) => value?.length ?? value)
      randomBytes(3, 'no')
      randomBytes(70000).subarray(69900).some(Boolean)
      await util.promisify(randomInt)(1)
      crypto.getRandomValues(new Uint8Array(65537))
      /^[\\da-f]{8}-[\\da-f]{4}-4[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/.test(nodeCrypto.randomUUID({ disableEntropyCache: true }))`),
  ],
  Buffer: [
    ...combine(
      `${views} | memory() | [1, 257] | new String('é') | ({ type: 'Buffer', data: [1] }) | 5`,
      'Buffer.from($$)',
    ),
    ...combine(`${views} | memory() | 5`, 'Buffer.byteLength($$)'),
    ...combine(
      encodings,
      "[Buffer.from('6162', $$), Buffer.byteLength('61xy', $$), Buffer.alloc(5, '6162', $$), Buffer.isEncoding($$)]",
      "const out = Buffer.alloc(8); return [out.write('6162', $$), out.write('6364', 3, $$), out.write('65', 6, 2, $$), out, out.toString($$, 1, 7)]",
      "const all = Buffer.from('61626364', $$); return [all.indexOf('6364', $$), all.lastIndexOf('6162', 8, $$), all.includes('6364', 0, $$)]",
    ),
    ...combine(
      'equals | compare | indexOf | lastIndexOf | includes | fill | copy',
      'Buffer.from([1, 2]).$$(Uint8Array.of(1, 2))',
    ),
    ...combine(
      "undefined, 1 | 'utf8', NaN, 2 | 'utf8', '1', 2.5 | 'utf8', 2, 1 | 'utf8', 0, null | 'other' | null",
      "Buffer.from('abc').toString($$)",
    ),
    ...combine(
      "'' | '', 1 | '', -1 | '', NaN | '', 'utf8' | 98, 1.5 | 354 | null",
      "Buffer.from('abc').indexOf($$)",
      "Buffer.from('abc').lastIndexOf($$)",
    ),
    ...combine("'aGk' | 'a' | ' aG k=' | 5 | null | 'é€' | ", 'atob($$)', 'btoa($$)'),
    ...splitLines(`
      Buffer.from('61x2', 'HEX')
      require('buffer').kMaxLength
      [Buffer.of(1, 2), Buffer.from('ab').toLocaleString(), Buffer.from(memory()).readBigUint64BE(), Buffer.from(memory()).readUint16LE()]
      const target = new Uint8Array(4); Buffer.from([1, 2]).copy(target.subarray(1), 1); return [...target]
      util.format(Buffer.from('ab'), new TextDecoder().decode(new DataView(memory(), 1, 2)))`),
  ],
  fs: [
    ...combine(
      `${views} | 'é' | 5 | null`,
      'fs.writeSync(2, $$)',
      'fs.writeFileSync(2, $$)',
      'process.stderr.write($$)',
    ),
    ...combine(
      '1 | 1, 2 | 1, 2, null | null, 2 | { offset: 1 } | { length: 2 } | {} | 30 | 1, 30',
      'fs.writeSync(2, new Uint16Array(memory()), $$)',
    ),
    ...combine(
      "'hex' | { encoding: 'hex' } | { flag: 'a', mode: 0o600 } | undefined | null",
      "fs.appendFileSync('/dev/stderr', '6162', $$)",
      "viaCallback((done) => fs.writeFile(2, '6162', $$, done))",
      "fsPromises.appendFile('/dev/stderr', '6162', $$)",
    ),
    ...splitLines(`
      [fs.writeSync(2, '6162', null, 'hex'), await viaCallback((done) => process.stderr.write('6162', 'hex', done)).then(([result]) => result)]
      fs.writeFile(2, 'no callback')
      [fs.existsSync('a.log'), fs.writeFileSync('a.log', ''), fs.existsSync('./a.log'), fs.unlinkSync(Buffer.from('a.log')), fs.existsSync('a.log'), fs.existsSync()]
      outcome(() => fs.unlinkSync('absent'))
      [fs.mkdirSync('logs'), fs.existsSync(url.pathToFileURL('logs')), await outcome(() => fs.mkdirSync('logs')), fs.mkdirSync('logs', { recursive: true })]
      await fs.promises.mkdir('made'); return (await viaCallback((done) => fs.mkdir('made', done)))[1].code
      fs.closeSync(fs.openSync('lock', 'wx')); return outcome(() => fs.writeFileSync('lock', '', { flag: 'wx' }))
      const out = fs.createWriteStream('/dev/stderr', { flags: 'a' }); out.write('one\\n'); await viaCallback((done) => void out.end('two\\n', done)); return out.path
      const out = fs.createWriteStream('b.log'); await EventEmitter.once(out, 'ready'); out.end(''); await EventEmitter.once(out, 'finish'); return fs.existsSync('b.log')
      [fs.promises === fsPromises, process.stderr.isTTY, process.stderr.fd, require('tty').isatty(2)]`),
  ],
  process: [
    ...combine(
      "'a' | 'a', 'Kind' | 'a', 'Kind', 'C1' | 'a', { type: 'Kind', code: 'C1', detail: 'd' } | 'a', Map | new RangeError('a') | 5",
      "process.emitWarning($$); const [{ name, message, code, detail }] = await EventEmitter.once(process, 'warning'); return [name, message, code, detail] // logs",
    ),
    ...combine(
      'process.hrtime() | [1e9, 0] | [1] | 5',
      'const [seconds, nanos] = process.hrtime($$); return [Math.sign(seconds), nanos >= 0 && nanos < 1e9]',
    ),
    ...splitLines(`
      viaCallback((done) => process.nextTick(done, 1, 2))
      process.nextTick('no')
      queueMicrotask('no')
      [Object.keys(os.cpus()[0]), Object.keys(os.cpus()[0].times), typeof process.hrtime.bigint(), typeof process.uptime()]`),
  ],
  readline: [
    ...combine(
      String.raw`['a\rb\r\nc\n\nd'] | ['a\r', '\nb'] | ['a\u2028b\u2029'] | [Buffer.from([0xc3]), Buffer.from([0xa9, 10])]`,
      'const { input, log } = openLines(readline, { crlfDelay: Infinity }); for (const chunk of $$) input.write(chunk); input.end(); await sleep(5); return log',
    ),
    ...combine(
      'readline | readlinePromises',
      "const { rl, output } = openLines($$, { prompt: 'a> ' }); rl.prompt(); rl.setPrompt('b> '); rl.prompt(); return [output.read(), rl.getPrompt(), rl.terminal, rl.line]",
      "const { rl, log } = openLines($$); rl.pause().pause(); rl.resume(); rl.close(); rl.close(); return [log, rl.closed, await outcome(() => rl.question('', {}, () => {}))]",
      'const { log } = openLines($$, { signal: AbortSignal.timeout(1) }); await sleep(20); return log',
      String.raw`const { rl, input, log } = openLines($$); rl[Symbol.dispose](); input.write('a\nb\n'); return [log, await EventEmitter.once(new $$.Interface(input), 'line')]`,
      'const input = new stream.PassThrough(), output = new stream.PassThrough(); $$.createInterface(input, output).prompt(); return output.read()',
      "const { rl, input } = openLines($$); input.destroy(new RangeError()); for await (const line of rl); return 'ended'",
    ),
    ...splitLines(String.raw`
      const { rl, input, output, log } = openLines(readline); const answer = viaCallback((done) => rl.question('q? ', done)); input.write('a\nb\n'); return [await answer, output.read(), log]
      const { rl, input, log } = openLines(readline); rl.question('', { signal: AbortSignal.timeout(1) }, () => log.push('answer')); await sleep(20); input.write('a\n'); await sleep(5); return log
      const { rl, input } = openLines(readline); const answer = util.promisify(rl.question).call(rl, ''); input.write('a\n'); return answer
      const { rl, input, log } = openLines(readline.promises); const answer = rl.question(''); input.write('a\n'); return [await answer, log]
      openLines(readlinePromises).rl.question('', { signal: AbortSignal.abort() })
      await Promise.all([openLines(readlinePromises).rl.question('', { signal: AbortSignal.timeout(1) }), sleep(20)])`),
  ],
  events: [
    ...combine(
      abortOptions,
      "const emitter = new EventEmitter(); setTimeout(() => emitter.emit('a', 1, 2), 30); return [await outcome(() => EventEmitter.once(emitter, 'a', $$)), emitter.eventNames()]",
      "const target = new EventTarget(); setTimeout(() => target.dispatchEvent(new Event('a')), 30); return (await EventEmitter.on(target, 'a', $$).next()).value[0].type",
    ),
    ...splitLines(`
      const emitter = new EventEmitter(), waiting = EventEmitter.once(emitter, 'error', { signal: new AbortController().signal }); emitter.emit('error', 1); return waiting
      const emitter = new EventEmitter(), waiting = EventEmitter.once(emitter, 'a'); emitter.emit('error', new RangeError()); return waiting
      const emitter = new EventEmitter(), events = EventEmitter.on(emitter, 'a'); return [await events.return(), emitter.eventNames()]
      const emitter = new EventEmitter(), events = EventEmitter.on(emitter, 'a', { close: ['b'] }); for (const name of 'aaba') emitter.emit(name, name); return [emitter.eventNames(), await Array.fromAsync(events)]
      const emitter = new EventEmitter(), events = EventEmitter.on(emitter, 'a'); emitter.emit('a', 1); emitter.emit('error', new RangeError()); return [await events.next(), await outcome(() => events.next()), await events.next()]
      const events = EventEmitter.on(new EventEmitter(), 'a'), next = events.next(); await events.return(); return next
      const emitter = new EventEmitter({ captureRejections: false }).on('a', Map).once('a', Map).on('a', Set); return [emitter.listenerCount('a', Map), emitter.listenerCount('a')]
      [EventEmitter.name, EventEmitter.EventEmitter === EventEmitter, new EventEmitter().constructor === EventEmitter, new stream.PassThrough() instanceof EventEmitter, EventEmitter.captureRejections, EventEmitter.defaultMaxListeners]`),
  ],
  abort: [
    ...combine(
      " | 'a' | 'a', 'AbortError' | 'a', 'DataCloneError' | 'a', 'Other' | 'a', { name: 'TimeoutError', cause: 1 }",
      'const error = new DOMException($$); return [error.name, error.message, error.code, error.cause, error instanceof Error, Object.keys(error)]',
    ),
    ...combine(
      "1 | -1 | 1.5 | '1' | undefined",
      'const signal = AbortSignal.timeout($$); await sleep(20); return [signal.reason.name, signal.reason.code]',
    ),
    ...combine(
      '[] | [AbortSignal.abort(1), AbortSignal.abort(2)] | new Set([AbortSignal.abort(null)]) | [1] | 1',
      'AbortSignal.any($$).reason',
    ),
    ...splitLines(`
      new AbortSignal()
      const { signal } = new AbortController(); return [Reflect.set(signal, 'aborted', true), String(signal), signal.throwIfAborted(), signal.onabort]
      const source = new AbortController(), log = []; source.signal.onabort = () => log.push(any.aborted); const any = AbortSignal.any([source.signal]); any.onabort = () => log.push('any'); source.signal.addEventListener('abort', () => log.push('last')); source.abort(); source.abort(); return log
      [new CustomEvent('a').detail, new CustomEvent('a', { detail: 0, bubbles: true }).bubbles]`),
  ],
  timers: [
    ...combine(
      "undefined | null | -1 | NaN | Infinity | 2 ** 31 | '200' | [200] | ({ valueOf: () => 200 }) | 1n",
      "return Promise.race([new Promise((resolve) => setTimeout(resolve, $$, 'timer')), sleep(30, 'later')]) // logs",
    ),
    ...combine(
      abortOptions,
      "sleep(30, 'value', $$)",
      'timers.scheduler.wait(30, $$)',
      "for await (const value of timers.setInterval(30, 'value', $$)) return value",
    ),
    ...combine(
      '{} | { signal: AbortSignal.abort() } | { ref: false }',
      "Promise.all([timers.setImmediate('value', $$), sleep(5)])",
    ),
    ...combine('setTimeout | setInterval | setImmediate', "$$('code')"),
    ...splitLines(`
      sleep('1')
      const ticks = timers.setInterval(5, 'tick'); await ticks.next(); await sleep(30); const next = await Promise.race([ticks.next(), timers.setImmediate('none')]); await ticks.return(); return next
      const log = []; clearTimeout(String(+setTimeout(() => log.push(1)))); clearTimeout(setInterval(() => log.push(2))); clearImmediate(setImmediate(() => log.push(3))); clearTimeout(null); await sleep(10); return log
      [await util.promisify(setTimeout)(1, 'a'), await util.promisify(setImmediate)('b'), await timers.scheduler.yield()]`),
  ],
  structuredClone: [
    ...combine(
      `${views} | Object(1n) | Object(Symbol()) | Symbol() | () => {} | new WeakSet() | [].values() | new Map().keys() | (function* () {})() | new URL('http://a') | new (class A { x = 1; get y() { return 2 } })() | new (class extends Map { *[Symbol.iterator]() {} })([[1, 2]]) | Object.assign([1, , 2], { a: 1 }) | Object.assign(/a/g, { lastIndex: 1 }) | new Date(NaN) | `,
      'util.inspect(structuredClone($$))',
    ),
    ...combine(
      "new RangeError('a', { cause: [1] }) | new Error() | new (class Own extends TypeError { name = 'Own'; code = 1 })('a') | new AggregateError([1], 'a') | new DOMException('a', 'AbortError')",
      'const error = $$, copy = structuredClone(error); return [copy.name, copy.message, copy.cause, copy.code, copy.stack === error.stack]',
    ),
    ...combine(
      '{ transfer: [buffer] } | { transfer: [buffer, buffer] } | { transfer: [{}] } | {} | null | 1',
      'const buffer = memory(); return [structuredClone({ buffer }, $$).buffer.byteLength, buffer.detached]',
    ),
    'structuredClone(new ArrayBuffer(1, { maxByteLength: 4 })).maxByteLength',
  ],
  'url and util': [
    ...combine(
      "'file:///node.js' | 'file:///a%20b/../c?q#h' | 'file://localhost/a' | new URL('file:///é') | 'file://host/a' | 'file:///a%2Fb' | 'http://a/b' | '/a' | 5",
      'url.fileURLToPath($$)',
    ),
    ...combine(
      String.raw`'/a b#c?d%e' | '/a/../b/' | '/' | '//a' | '/é\\[~]^|\n' | 5`,
      'url.pathToFileURL($$).href',
    ),
    ...combine("[[[[1]]]], { depth: 0 } | [[[[1]]]], false, 1 | 'a', { colors: true }", 'util.inspect($$)'),
    ...splitLines(`
      [util.format(), util.format('%s%%', 1n), util.format('%%'), util.formatWithOptions({ depth: 0 }, '%O', [[1]])]
      util.promisify(Object.assign(() => {}, { [util.promisify.custom]: () => 'custom' }))()
      util.promisify(5)
      [util.types.isMap(new Map()), util.types.isPromise({}), util.isDeepStrictEqual([NaN], [NaN], false)]
      [console.profile(), console.profileEnd(), console.timeStamp(), require('perf_hooks').performance === performance]`),
  ],
}

/** These work in Node.js, and end a simulated run with the name of the feature. */
export const rejected = splitLines(`
  createHash('sha512') → sha512
  createHash('md5', { outputLength: 16 }) → outputLength
  createHash('md5').end('a') → Hash.end
  nodeCrypto.randomFill(new Uint8Array(1), () => {}) → crypto.randomFill
  crypto.subtle.digest('SHA-1', memory()) → crypto.subtle.digest
  new Crypto() → Crypto
  Buffer.copyBytesFrom(new Uint16Array(1)) → Buffer.copyBytesFrom
  require('buffer').constants → buffer.constants
  new TextDecoder('latin1') → latin1
  fs.openSync('a.log') → flag "r"
  fs.readFileSync('a.log') → fs.readFileSync
  fs.closeSync(1) → fs.closeSync
  fs.writeFile('a.log', '', { signal: AbortSignal.abort() }, () => {}) → signal
  fs.promises.writeFile('a.log', ['a']) → iterable
  fs.promises.readFile('a.log') → fs/promises.readFile
  fs.createWriteStream('/dev/stdout', 'hex') → "hex"
  fs.createWriteStream('a.log').bytesWritten → bytesWritten
  process.stdout.setDefaultEncoding('hex') → "hex"
  process.memoryUsage() → process.memoryUsage
  process.on('uncaughtException', () => {}); setTimeout(() => { throw new Error() }); return sleep(5) → uncaughtException
  process.on('unhandledRejection', () => {}); Promise.reject(new Error()); return sleep(5) → unhandledRejection
  process.on('unhandledRejection', () => {}); setTimeout(async () => { throw new Error() }); return sleep(5) → unhandledRejection
  openLines(readline, { terminal: true }) → terminal
  openLines(readline).rl.write('a') → Interface.write
  new readlinePromises.Readline(process.stdout) → Readline
  new EventEmitter({ captureRejections: true }) → captureRejections
  EventEmitter.captureRejections = true → captureRejections
  EventEmitter.on(new EventEmitter(), 'a', { highWaterMark: 1 }) → highWaterMark
  url.pathToFileURL('C:/a', { windows: true }) → windows
  path.win32.join('a') → path.win32
  util.isDeepStrictEqual({}, {}, true) → util.isDeepStrictEqual
  util.inspect.defaultOptions.depth = 5 → util.inspect.defaultOptions
  util.types.isProxy({}) → util.types.isProxy
  new console.Console(process.stderr) → console.Console
  performance.getEntriesByType('mark') → performance.getEntriesByType
  performance.nodeTiming → performance.nodeTiming`).map((line) => line.split(' → ') as [string, string])

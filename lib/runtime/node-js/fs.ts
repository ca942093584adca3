import { checkFunction, checkInteger } from '../realm/node-errors.ts'
import { toBuffer, viewBytes } from './buffer.ts'
import { host } from './host.ts'
import { WritableShim } from './streams.ts'

type Data = string | ArrayBufferView
type Options = {
  encoding?: BufferEncoding
  flag?: string
  flags?: string
  fd?: number
  recursive?: boolean
  signal?: AbortSignal
}
type Range = { offset?: number; length?: number }

const devices = ['/dev/stdin', '/dev/stdout', '/dev/stderr']
const nullFd = 3

/**
 * Node's `fs` without storage, so that a program can keep a log file. Writes to stdout and stderr work. Other files
 * can be created in any folder, and their lines go to `onFileLine`. Nothing is stored, so reads are unsupported.
 */
export function createFsShim(
  outputs: WritableShim[],
  onFileLine: (line: string) => void,
): { fs: object; promises: object } {
  const paths = new Set(['/', '/tmp', ...devices])
  const files = new Map<unknown, WritableShim>()
  let lastFd = nullFd

  function openSync(file: unknown, flags: unknown = 'r'): number {
    const path = resolvePath(file)
    if (devices.includes(path)) return devices.indexOf(path)
    if (!/^[aw]/.test(`${flags}`)) host.rejectFeature(`opening a file with the flag "${flags}"`)
    if (`${flags}`.includes('x') && paths.has(path)) throw createFileError('EEXIST', 'open', path)
    paths.add(path)
    if (path === '/dev/null') return nullFd
    lastFd++
    files.set(lastFd, new WritableShim(lastFd, onFileLine))
    return lastFd
  }

  function closeFile(fd: number): void {
    files.get(fd)?.flush()
    files.delete(fd)
  }

  function write(fd: unknown, data: Data, encoding?: BufferEncoding): number {
    const isText = typeof data === 'string'
    const chunk = isText ? (encoding ? toBuffer(data, encoding) : data) : viewBytes(data, 'data')
    outputs.find((output) => output.fd === fd)?.write(chunk)
    files.get(fd)?.write(chunk)
    return typeof chunk === 'string' ? new TextEncoder().encode(chunk).length : chunk.length
  }

  function writeSync(
    fd: number,
    data: Data,
    start?: number | Range | null,
    end?: number | BufferEncoding,
  ): number {
    checkInteger('fd', fd, 0, 2 ** 31 - 1)
    if (typeof data === 'string') return write(fd, data, typeof end === 'string' ? end : undefined)
    const bytes = viewBytes(data, 'buffer')
    const range = typeof start === 'object' ? (start ?? {}) : { offset: start ?? 0, length: end }
    const { offset = 0 } = range
    checkInteger('offset', offset, 0, bytes.length)
    const length = typeof range.length === 'number' ? range.length : bytes.length - offset
    checkInteger('length', length, 0, bytes.length - offset)
    return write(fd, bytes.subarray(offset, offset + length))
  }

  function writeFileSync(file: unknown, data: Data, options?: Options | BufferEncoding): void {
    const { encoding, flag = 'w' } = readOptions(options)
    if (typeof data === 'object' && data !== null && !ArrayBuffer.isView(data) && isIterable(data))
      host.rejectFeature('writing an iterable to a file')
    const fd = typeof file === 'number' ? file : openSync(file, flag)
    write(fd, data, encoding)
    if (fd !== file) closeFile(fd)
  }

  function mkdirSync(folder: unknown, options?: Options): string | undefined {
    const path = resolvePath(folder)
    const isNew = !paths.has(path)
    if (!isNew && !options?.recursive) throw createFileError('EEXIST', 'mkdir', path)
    paths.add(path)
    return isNew && options?.recursive ? path : undefined
  }

  function createWriteStream(file: unknown, options?: Options | BufferEncoding): object {
    const { encoding = 'utf8', flags = 'w', fd = openSync(file, flags) } = readOptions(options)
    const { stream } = new WritableShim(fd, (line) => write(fd, `${line}\n`))
    if (fd < nullFd && !/^utf-?8$/i.test(encoding)) stream.setDefaultEncoding(encoding)
    queueMicrotask(() => {
      // Only a stream that the program has used for more than `write` can have listeners.
      if (!Object.hasOwn(stream, '_events')) return
      stream.emit('open', fd)
      stream.emit('ready')
    })
    return Object.defineProperties(stream, {
      path: { value: file },
      close: { value: (callback?: () => void) => void stream.end(callback) },
      bytesWritten: { get: () => host.rejectFeature("fs's WriteStream.bytesWritten") },
    })
  }

  const promises = {
    writeFile: async (...args: Parameters<typeof writeFileSync>) => writeFileSync(...args),
    appendFile: async (...args: Parameters<typeof writeFileSync>) => writeFileSync(...args),
    mkdir: async (...args: Parameters<typeof mkdirSync>) => mkdirSync(...args),
  }
  const fs = {
    writeSync,
    writeFileSync,
    appendFileSync: writeFileSync,
    mkdirSync,
    openSync,
    closeSync(fd: number): void {
      checkInteger('fd', fd, 0, 2 ** 31 - 1)
      if (fd < nullFd) host.rejectFeature(`closing ${devices[fd]} with fs.closeSync`)
      closeFile(fd)
    },
    unlinkSync(file: unknown): void {
      if (!paths.delete(resolvePath(file))) throw createFileError('ENOENT', 'unlink', `${file}`)
    },
    existsSync: (file: unknown) => Boolean(file) && paths.has(resolvePath(file)),
    writeFile: withCallback(writeFileSync),
    appendFile: withCallback(writeFileSync),
    mkdir: withCallback(mkdirSync),
    createWriteStream,
    readFileSync: createFailingRead('readFileSync'),
    readSync: createFailingRead('readSync'),
    createReadStream: createFailingRead('createReadStream'),
  }
  return { fs, promises }
}

const isIterable = (value: object): boolean => Symbol.iterator in value || Symbol.asyncIterator in value

function readOptions(options: Options | BufferEncoding | undefined): Options {
  if (typeof options === 'string') return { encoding: options }
  if (options?.signal !== undefined) host.rejectFeature('the `signal` option of fs')
  return options ?? {}
}

function resolvePath(file: unknown): string {
  const { resolve } = host.loadModule('path') as typeof import('node:path')
  const { fileURLToPath } = host.loadModule('url') as typeof import('node:url')
  if (file instanceof Uint8Array) return resolve(toBuffer(file).toString())
  return resolve(typeof file === 'object' && file !== null ? fileURLToPath(file as URL) : (file as string))
}

function createFileError(code: 'EEXIST' | 'ENOENT', syscall: string, path: string): Error {
  const reason = code === 'EEXIST' ? 'file already exists' : 'no such file or directory'
  return Object.assign(new Error(`${code}: ${reason}, ${syscall} '${path}'`), { code, syscall, path })
}

/** As in Node.js, a wrong argument throws, and a file's error goes to the callback. */
function withCallback(run: (...args: never[]) => unknown): (...args: unknown[]) => void {
  return (...args) => {
    const callback = args.pop() as (error: unknown, result?: unknown) => void
    checkFunction('callback', callback)
    try {
      const result = run(...(args as never[]))
      queueMicrotask(() => (result === undefined ? callback(null) : callback(null, result)))
    } catch (error) {
      if (!Object.hasOwn(error as Error, 'syscall')) throw error
      queueMicrotask(() => callback(error))
    }
  }
}

function createFailingRead(name: string) {
  return (file: unknown) => {
    // A package reads its WebAssembly module before it uses the global, and that's the feature to name.
    if (String(file).endsWith('.wasm')) host.rejectFeature('WebAssembly')
    if (file !== 0 && file !== devices[0]) host.rejectFeature(`fs.${name}`)
    throw new Error(
      `fs.${name} would block forever, because a node's stdin never ends. Use process.stdin.on('data', …) or readline`,
    )
  }
}

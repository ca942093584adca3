import { host } from './host.ts'
import { WritableShim } from './streams.ts'

/** Node's `fs` without a file system. Writes to stdout and stderr work, other writes are discarded, and reads are unsupported. */
export function createFsShim(outputs: WritableShim[]) {
  const noop = () => undefined
  const noopWithCallback = (...args: unknown[]) => {
    const callback = args.at(-1)
    if (typeof callback === 'function') queueMicrotask(() => callback(null))
  }
  const write = (file: unknown, data: string | Uint8Array) => {
    const output = outputs.find(({ fd }) => fd === file || devices[fd] === file)
    output?.write(data)
    return typeof data === 'string' ? new TextEncoder().encode(data).length : data.length
  }
  return {
    writeSync: (file: unknown, data: string | Uint8Array, offset = 0, length = data.length) =>
      write(file, typeof data === 'string' ? data : data.subarray(offset, offset + length)),
    writeFileSync: write,
    appendFileSync: write,
    mkdirSync: noop,
    unlinkSync: noop,
    closeSync: noop,
    openSync: (name: string) => (devices.includes(name) ? devices.indexOf(name) : dummyFd),
    writeFile: noopWithCallback,
    appendFile: noopWithCallback,
    mkdir: noopWithCallback,
    createWriteStream: () => new WritableShim(dummyFd, noop).stream,
    existsSync: () => false,
    readFileSync: createFailingRead('readFileSync'),
    readSync: createFailingRead('readSync'),
    createReadStream: createFailingRead('createReadStream'),
    promises: host.loadModule('fs/promises'),
  }
}

const devices = ['/dev/stdin', '/dev/stdout', '/dev/stderr']
const dummyFd = 3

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

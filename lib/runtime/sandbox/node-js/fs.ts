import { WritableShim } from './streams.ts'

/** Node's `fs` without a file system. Writes to stdout and stderr work, other writes are discarded, and reads throw. */
export function createFsShim(outputs: WritableShim[]) {
  const noop = () => undefined
  const noopWithCallback = (...args: unknown[]) => {
    const callback = args.at(-1)
    if (typeof callback === 'function') queueMicrotask(() => callback(null))
  }
  const write = (file: unknown, data: unknown) => {
    const output = outputs.find(({ fd }) => fd === file || devices[fd] === file)
    output?.write(data)
    return `${data}`.length
  }
  const promises = { writeFile: async () => {}, appendFile: async () => {}, mkdir: async () => {} }
  return {
    writeSync: write,
    writeFileSync: write,
    appendFileSync: write,
    mkdirSync: noop,
    unlinkSync: noop,
    closeSync: noop,
    openSync: (name: string) => (devices.includes(name) ? devices.indexOf(name) : dummyFd),
    writeFile: noopWithCallback,
    appendFile: noopWithCallback,
    mkdir: noopWithCallback,
    createWriteStream: () => new WritableShim(dummyFd, noop),
    existsSync: () => false,
    readFileSync: createFailingRead('readFileSync'),
    readSync: createFailingRead('readSync'),
    createReadStream: createFailingRead('createReadStream'),
    promises,
  }
}

const devices = ['/dev/stdin', '/dev/stdout', '/dev/stderr']
const dummyFd = 3

function createFailingRead(name: string) {
  return (file: unknown) => {
    throw new Error(
      file === 0 || file === devices[0]
        ? `fs.${name} would block forever, because a node's stdin never ends. Use process.stdin.on('data', …) or readline`
        : `fs.${name} failed: a simulated node has no file system`,
    )
  }
}

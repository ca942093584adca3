import { WritableShim } from './streams.ts'

/** Node's `fs` without a file system: what goes to standard output gets there, and what a program logs to files is let go. */
export function createFsShim(outputs: WritableShim[]) {
  const lost = () => undefined
  const lostLater = (...given: unknown[]) => {
    const done = given.at(-1)
    if (typeof done === 'function') queueMicrotask(() => done(null))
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
    mkdirSync: lost,
    unlinkSync: lost,
    closeSync: lost,
    openSync: (name: string) => (devices.includes(name) ? devices.indexOf(name) : anyFile),
    writeFile: lostLater,
    appendFile: lostLater,
    mkdir: lostLater,
    createWriteStream: () => new WritableShim(anyFile, lost),
    existsSync: () => false,
    readFileSync: refuseReading('readFileSync'),
    readSync: refuseReading('readSync'),
    createReadStream: refuseReading('createReadStream'),
    promises,
  }
}

const devices = ['/dev/stdin', '/dev/stdout', '/dev/stderr']
const anyFile = 3

function refuseReading(name: string) {
  return (file: unknown) => {
    throw new Error(file === 0 || file === devices[0] ? waits(name) : noFile(name))
  }
}

const waits = (name: string) =>
  `fs.${name} would stand still until all input is there, and a node's messages never end. Read them with process.stdin.on('data', …) or readline`
const noFile = (name: string) => `fs.${name} finds nothing: a simulated node has no files`

export type Callback = (error: object | null, result?: unknown) => void

const constants = {
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DIRECTORY: 65_536,
}
const fileFd = 3
export const nullFd = 4
const emptyFileStats = {
  dev: 0,
  ino: 0,
  mode: 0o100644,
  nlink: 1,
  uid: 0,
  gid: 0,
  rdev: 0,
  size: 0,
  blksize: 4096,
  blocks: 0,
  atimeMs: 0,
  mtimeMs: 0,
  ctimeMs: 0,
  isDirectory: () => false,
}
const createEnoent = () => Object.assign(new Error('a simulated node has no files'), { code: 'ENOENT' })
export const failWithEnoent = (...args: unknown[]) => (args.at(-1) as Callback)(createEnoent())

/** The capacity of a Linux pipe, and the most that `crypto/rand` requests at once. */
export const maxTransferBytes = 65_536
const minPooledBytes = 1024

/**
 * For each read and write, Go creates an array as large as the program's buffer, and holds on to it until its own next
 * garbage collection. With a 1 MB `bufio` buffer, that would exhaust the memory, so large arrays are capped and reused.
 * Go handles the resulting short reads and writes.
 */
export class TransferBuffers {
  readonly #free: ArrayBufferLike[] = []

  allocate(length: number): Uint8Array {
    if (length < minPooledBytes) return new Uint8Array(length)
    const buffer = this.#free.pop() ?? new ArrayBuffer(maxTransferBytes)
    return new Uint8Array(buffer, 0, Math.min(length, maxTransferBytes))
  }

  release({ buffer }: Uint8Array): void {
    if (buffer.byteLength === maxTransferBytes) this.#free.push(buffer)
  }
}

/** Files can't be read, and what is written to them becomes the node's logs. */
export const fsStubs = {
  constants,
  open: (name: string, flags: number, _mode: number, callback: Callback) =>
    flags & (constants.O_WRONLY | constants.O_RDWR)
      ? callback(null, name === '/dev/null' ? nullFd : fileFd)
      : callback(createEnoent()),
  fstat: (_fd: number, callback: Callback) => callback(null, emptyFileStats),
  mkdir: (_name: string, _mode: number, callback: Callback) => callback(null),
  close: (_fd: number, callback: Callback) => callback(null),
  fsync: (_fd: number, callback: Callback) => callback(null),
}

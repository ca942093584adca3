import type { ChildProcess } from 'node:child_process'
import path from 'node:path'
import { HarnessFailure } from '../../../simulator/protocol/harness-failure.ts'
import { getGroupId, killGroupsSync, spawnGroup } from '../../process/process-group.ts'
import { Reaper } from '../reaper.ts'
import type { BundleResult } from '../source-location.ts'

/** `file` is a regular file under `root`, the only folder that the build may read. Both are real paths. */
export type BuildRequest = { file: string; root: string }

export type BuildReply =
  /** `inputs` lists the files that a JavaScript or TypeScript build loaded. */
  | { kind: 'finished'; bundled: BundleResult; inputs: string[] }
  | { kind: 'over-limit' }
  | { kind: 'toolchain-failed'; message: string }

/** The first Go build also compiles the standard library and downloads modules. */
const timeoutMs = { script: 20_000, go: 180_000 }
const maxMemoryKb = 1.5 * 2 ** 20

/**
 * Builds untrusted programs in a child process with time and memory limits. A few lines of source can exhaust a
 * compiler, so builds run one at a time, and a crash is charged only to the program that caused it.
 */
export class ConfinedBuilder {
  readonly #script: string
  readonly #tempFolder: string
  readonly #reaper = new Reaper(process.platform)
  #child: ChildProcess | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #closed = false

  /** The caller deletes `tempFolder`, since a killed build can't clean up. */
  constructor(distFolder: string, tempFolder: string) {
    this.#script = path.join(distFolder, 'builder.js')
    this.#tempFolder = tempFolder
  }

  /** Rejects with a HarnessFailure if the child process doesn't start. */
  build(request: BuildRequest): Promise<BuildReply> {
    const reply = this.#queue.then(() => this.#build(request))
    this.#queue = reply.catch(() => {})
    return reply
  }

  close(): void {
    this.#closed = true
    this.#kill()
    this.#reaper.close()
  }

  async #build(request: BuildRequest): Promise<BuildReply> {
    if (this.#closed) throw new Error('The builder is closed.')
    const isReused = this.#child?.connected === true
    const child = isReused && this.#child ? this.#child : await this.#start()
    child.send(request)
    const reply = await receive(child, request.file.endsWith('.go') ? timeoutMs.go : timeoutMs.script)
    if (typeof reply === 'object') return reply
    this.#kill()
    // Earlier builds may have used up part of the memory limit.
    return reply === 'exited' && isReused ? this.#build(request) : { kind: 'over-limit' }
  }

  async #start(): Promise<ChildProcess> {
    const limit = isWindows ? [] : ['/bin/sh', '-c', `ulimit -c 0; ulimit -d ${maxMemoryKb}; exec "$@"`, 'sh']
    const [command = '', ...args] = [...limit, process.execPath, this.#script]
    // A separate process group lets us kill the compilers along with it.
    const child = spawnGroup(command, args, {
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      env: { ...process.env, TMPDIR: this.#tempFolder, TEMP: this.#tempFolder, TMP: this.#tempFolder },
    })
    // A failed spawn or send also emits "close", which `receive` handles.
    child.on('error', () => {})
    this.#child = child
    this.#reaper.watch(getGroupId(child))
    if ((await receive(child, timeoutMs.script)) === 'ready') return child
    this.#kill()
    throw new HarnessFailure("The build process didn't start.")
  }

  #kill(): void {
    const group = this.#child && getGroupId(this.#child)
    this.#child = undefined
    this.#reaper.unwatch(group)
    killGroupsSync([group])
  }
}

type Received = BuildReply | 'ready' | 'exited' | 'timeout'

function receive(child: ChildProcess, waitMs: number): Promise<Received> {
  return new Promise((resolve) => {
    const settle = (received: Received) => {
      clearTimeout(timer)
      child.off('message', settle).off('close', onClose)
      resolve(received)
    }
    const onClose = () => settle('exited')
    const timer = setTimeout(() => settle('timeout'), waitMs)
    child.on('message', settle).on('close', onClose)
  })
}

const isWindows = process.platform === 'win32'

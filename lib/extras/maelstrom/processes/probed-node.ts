import { isClient, type Message } from '../../../simulator/protocol/message.ts'
import type { SubprocessListener } from './subprocess.ts'

export type SpawnProbe = (listener: SubprocessListener) => {
  write(line: string): void
  kill(): Promise<void>
}

const replyTimeoutMs = 10_000
/** A node that sends in a loop mustn't fill our memory. */
const maxMessages = 10_000

/** A node's process outside any run. Its messages are collected, and never delivered. */
export class ProbedNode {
  readonly sent: Message[] = []
  readonly #process: ReturnType<SpawnProbe>
  #nextId = 0
  #settleRequest = (_hasReplied: boolean) => {}

  constructor(spawn: SpawnProbe) {
    this.#process = spawn({
      onStdoutLine: (line) => this.#collect(line ?? ''),
      onStderrLine() {},
      onExit: () => this.#settleRequest(false),
    })
  }

  /** Sends one request at a time, and returns whether the node replied to all of them. */
  async setUp(requests: Message[]): Promise<boolean> {
    for (const request of requests) {
      let timer: NodeJS.Timeout | undefined
      const hasReplied = await new Promise<boolean>((resolve) => {
        this.#settleRequest = resolve
        timer = setTimeout(resolve, replyTimeoutMs, false)
        this.deliver(request)
      })
      clearTimeout(timer)
      if (!hasReplied) return false
    }
    return true
  }

  deliver({ src, dest, body }: Message): void {
    this.#process.write(JSON.stringify({ id: this.#nextId++, src, dest, body }))
  }

  stop(): Promise<void> {
    return this.#process.kill()
  }

  #collect(line: string): void {
    try {
      const message: Message = JSON.parse(line)
      if (isClient(message.dest)) this.#settleRequest(true)
      else if (message.body.type && this.sent.length < maxMessages) this.sent.push(message)
    } catch {
      // Only a run reports malformed output.
    }
  }
}

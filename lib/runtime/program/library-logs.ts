// The program chooses the prefix of the library's lines, and with `slog.SetDefault`, their quotes are escaped.
const received = /Received \{[\w-]+ ([\w-]+) \{\\?"/
const sent = /Sent \{\\?"src\\?":\\?"([\w-]+)\\?",\\?"dest\\?":/
const initialized = /Node ([\w-]+) initialized/

/** Leaves room for a prefix, and saves scanning a long message. */
const headLength = 400

/**
 * Recognizes the routine lines that Maelstrom's Go library logs on one node: `Received` and `Sent` for each message, and
 * `Node n1 initialized`. The library logs each input before any handler sees it, so a handler's copy is the program's own.
 */
export class LibraryLogFilter {
  readonly #node: string
  #inputs = 0
  #loggedInputs = 0
  #isInitialized = false

  constructor(node: string) {
    this.#node = node
  }

  /** False if the program doesn't use the library, or discards its logs. */
  get isLogging(): boolean {
    return this.#loggedInputs > 0
  }

  /** Whether the library has logged every input but the latest. */
  get hasMissedLastInput(): boolean {
    return this.isLogging && this.#loggedInputs === this.#inputs - 1
  }

  /** Call it for each line that is written to the node's stdin. */
  expectInput(): void {
    this.#inputs++
  }

  /** Call it once for each line that the node logs, in order. */
  matches(line: string): boolean {
    const head = line.slice(0, headLength)
    if (this.#loggedInputs < this.#inputs && received.exec(head)?.[1] === this.#node) {
      this.#loggedInputs++
      return true
    }
    if (!this.isLogging) return false
    if (this.#isInitialized || initialized.exec(head)?.[1] !== this.#node)
      return sent.exec(head)?.[1] === this.#node
    this.#isInitialized = true
    return true
  }
}

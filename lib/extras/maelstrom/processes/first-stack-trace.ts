import { StderrExcerpt } from './stderr-excerpt.ts'

const pythonHeader = /Traceback \(most recent call last\):$/
const pythonMessage = /^[A-Za-z_][\w.]*(: |$)/
/** Since Rust 1.73, this line ends with a colon, and the message follows it. */
const rustHeader = /^thread .* panicked at /
const goPanic = /^([\d/]+ [\d:.]+ )?panic: /
const goStackHeader = /goroutine \d+ \[running\]:$/
/** Java and JavaScript; Ruby. */
const frame =
  /^\s+at .*([a-z\]>](:\d+)+\)?|\((Native Method|Unknown Source|<anonymous>)\))$|^\s+from .*:\d+:in /
/** How many lines a message may take above its frames. */
const maxMessageLines = 4

/** Finds the first stack trace or panic in one process's stderr. A thread can die without ending its process. */
export class FirstStackTrace {
  readonly #excerpt = new StderrExcerpt()
  #recent: string[] = []
  #expects: 'start' | 'python-frames' | 'rust-message' | 'frames' | 'nothing' = 'start'

  /** Empty if there is none so far. */
  get lines(): readonly string[] {
    return this.#excerpt.lines
  }

  add(rawLine: string): void {
    const line = rawLine.trimEnd()
    if (line === '') return
    switch (this.#expects) {
      case 'start':
        this.#findStart(line)
        break
      case 'python-frames':
        // Other threads may log between these lines.
        if (pythonMessage.test(line)) this.#finishWith(line)
        else if (line.startsWith('  ')) this.#excerpt.add(line)
        break
      case 'rust-message':
        this.#finishWith(line)
        break
      case 'frames':
        if (/^\s+(at|from|\.\.\.) |^Caused by: /.test(line)) this.#excerpt.add(line)
        else this.#expects = 'nothing'
        break
      case 'nothing':
    }
  }

  #findStart(line: string): void {
    if (pythonHeader.test(line)) this.#expects = 'python-frames'
    else if (rustHeader.test(line)) {
      this.#excerpt.add(line)
      this.#expects = line.endsWith(':') ? 'rust-message' : 'nothing'
    } else if (goPanic.test(line)) this.#finishWith(line)
    // After `recover`, the innermost frames only print the stack.
    else if (goStackHeader.test(line))
      this.#finishWith(line.replace(goStackHeader, '') || (this.#recent.at(-1) ?? ''))
    else if (frame.test(line)) {
      // Without a match, the index of -1 selects the last line.
      const message = this.#recent.slice(this.#recent.findLastIndex((text) => /Error|Exception/.test(text)))
      for (const text of [...message, line]) this.#excerpt.add(text)
      this.#expects = 'frames'
    } else this.#recent = [...this.#recent, line].slice(-maxMessageLines)
  }

  #finishWith(line: string): void {
    this.#excerpt.add(line)
    this.#expects = 'nothing'
  }
}

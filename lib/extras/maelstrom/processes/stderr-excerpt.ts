const maxLines = 6
const maxLineLength = 300

/** A Python frame is followed by its source line. The innermost frame comes last, unlike in other languages. */
const pythonFrame = /^\s+File ".*", line \d+/
const pythonLibraryFrame = /^\s+File ".*[\\/](lib[\\/]python[\d.]+|Lib|site-packages|dist-packages)[\\/]/
/** Maelstrom's Go library logs every message. */
const trafficLog = /^[\d/]+ [\d:.]+ (Sent|Received) \{/
/** Frames that name a source line: Java, JavaScript and Rust; Ruby; Go. */
const sourceFrame = /^\s+at \S|^\s+from .*:\d+|^\t.*\.(go|s):\d+/

/** The parts of a stack trace that say neither what failed nor where. */
const boilerplate = [
  /^[\s^~]*$/,
  /^\s*\.\.\. ?\d+ (more|levels|frames)/,
  // Java
  /^\s+at java\.base\//,
  // Go
  /^(goroutine \d+ .*|runtime stack):$|^created by |^exit status \d+$/,
  /^([\w./-]+\.[\w.()*[\]-]+|panic)\([\s\da-fx{},.?_]*\)$/,
  // Rust
  /^stack backtrace:$|^\s+\d+: \S|^note: .*RUST_BACKTRACE|^\s+at \/rustc\//i,
  // Python
  /^Traceback \(most recent call last\):$|^\s+\[Previous line repeated/,
  // Node.js and Bun
  /^(Node\.js|Bun) v\d/,
]

/**
 * The last lines of a program's stderr, with each stack trace reduced to its innermost frame. A plain tail would lose
 * the error message in languages that print it above the trace.
 */
export class StderrExcerpt {
  readonly #lines: string[] = []
  #lastFrameKind: 'python' | 'other' | undefined

  get lines(): readonly string[] {
    return this.#lines
  }

  add(rawLine: string): void {
    const line = rawLine.slice(0, maxLineLength).trimEnd()
    if (boilerplate.some((pattern) => pattern.test(line))) return
    if (pythonFrame.test(line)) {
      if (this.#lastFrameKind === 'python') {
        if (pythonLibraryFrame.test(line) && !pythonLibraryFrame.test(` ${this.#lines.at(-1)}`)) return
        this.#lines.pop()
      }
      this.#lastFrameKind = 'python'
    } else if (this.#lastFrameKind === 'python' && line.startsWith('    ')) return
    else if (sourceFrame.test(line)) {
      if (this.#lastFrameKind === 'other') return
      this.#lastFrameKind = 'other'
    } else this.#lastFrameKind = undefined
    if (trafficLog.test(line) && trafficLog.test(this.#lines.at(-1) ?? '')) this.#lines.pop()
    this.#lines.push(line.trim())
    if (this.#lines.length > maxLines) this.#lines.shift()
  }
}

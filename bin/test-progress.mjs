// @ts-check

export function clearProgress() {
  if (process.stdout.isTTY) process.stdout.write('\x1b[K')
}

/** A vitest reporter that counts finished files on one line of a terminal, and prints nothing to a log. */
export default class ProgressReporter {
  #finished = 0
  #total = 0

  onTestRunStart(/** @type {readonly unknown[]} */ files) {
    this.#total = files.length
  }

  onTestModuleEnd() {
    this.#finished++
    clearProgress()
    // The cursor returns to the start of the line, so that other output overwrites the count.
    if (process.stdout.isTTY && this.#finished < this.#total)
      process.stdout.write(`${this.#finished}/${this.#total} files\r`)
  }
}

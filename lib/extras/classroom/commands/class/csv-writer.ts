import { hash } from 'node:crypto'
import { join } from 'node:path'
import { readIfExists } from '../../../../course/workspace/disk-error.ts'
import type { ClassManifest } from '../../records/records.ts'
import type { ReportFolder } from '../../report-folder.ts'

/** Writes the CSV files that we never read back. A teacher may have edited one, so it's copied before it's replaced. */
export class CsvWriter {
  /** Of the files that this run wrote. */
  readonly checksums: string[] = []
  readonly #folder: ReportFolder
  readonly #earlier: string[]
  readonly #notify: (message: string) => void

  constructor(folder: ReportFolder, { checksums = [] }: ClassManifest, notify: (message: string) => void) {
    this.#folder = folder
    this.#earlier = checksums
    this.#notify = notify
  }

  write(file: string, text: string): void {
    const checksum = hash('sha256', text)
    const bytes = readIfExists(join(this.#folder.path, file))
    const found = bytes && hash('sha256', bytes)
    if (bytes && found && found !== checksum && !this.#earlier.includes(found)) {
      const copy = `edited-${found.slice(0, 8)}-${file}`
      this.#folder.write(copy, bytes)
      // An interrupted run or an earlier release leaves no checksum, so the file may be ours after all.
      this.#notify(
        `${file} may have your edits, so it's saved as ${copy}. Only edits to gradebook.csv count.`,
      )
    }
    this.#folder.write(file, text)
    this.checksums.push(checksum)
  }
}

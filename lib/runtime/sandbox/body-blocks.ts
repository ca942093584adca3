// The large bodies of a heavy run cross to the parent in compressed blocks, and stay that way. Each distinct content is
// sent once. DEFLATE then shares what similar bodies have in common, however the program nests or orders its data.

import type { Body } from '../../simulator/protocol/message.ts'
import { digestContent, minLazyLength, toContent } from '../../simulator/trace/lazy-body.ts'

/** `data` is base64 of the compressed contents, one JSON line each. The arrays have an entry for each line. */
export type BodyBlock = { data: string; digests: string[]; bytes: number[] }

/** Reading any body inflates its whole block, so blocks are small. DEFLATE looks back only 32 kB anyway. */
const blockLength = 64_000

/** Numbers a run's distinct contents from 0, and collects them in blocks. */
export class BodyBlockWriter {
  readonly #ids = new Map<string, number>()
  #last: { content: Body; id: number } | undefined
  #lines: string[] = []
  #digests: string[] = []
  #length = 0
  #blocks: BodyBlock[] = []

  /** Returns the number of the body's content, or undefined if it's too short to be worth it. */
  add(body: Body): number | undefined {
    const content = toContent(body)
    // A round of gossip sends the same content several times in a row, and comparing is much faster than serializing.
    if (this.#last !== undefined && isSameJson(content, this.#last.content)) return this.#last.id
    const json = JSON.stringify(content)
    if (json.length < minLazyLength) return undefined
    this.#last = { content, id: this.#store(json) }
    return this.#last.id
  }

  /** Returns the contents that were added since the last call. */
  takeBlocks(): BodyBlock[] {
    this.#closeBlock()
    return this.#blocks.splice(0)
  }

  #store(json: string): number {
    const digest = digestContent(json)
    const known = this.#ids.get(digest)
    if (known !== undefined) return known
    this.#ids.set(digest, this.#ids.size)
    this.#lines.push(json)
    this.#digests.push(digest)
    this.#length += json.length
    if (this.#length >= blockLength) this.#closeBlock()
    return this.#ids.size - 1
  }

  #closeBlock(): void {
    if (this.#lines.length === 0) return
    // Loaded on first use, because every runner would pay for it at startup.
    const { deflateRawSync } = process.getBuiltinModule('node:zlib')
    const data = deflateRawSync(this.#lines.join('\n'), { level: 1 }).toString('base64')
    this.#blocks.push({
      data,
      digests: this.#digests,
      bytes: this.#lines.map((line) => Buffer.byteLength(line)),
    })
    this.#lines = []
    this.#digests = []
    this.#length = 0
  }
}

/** Unlike a deep comparison, this also compares the order of fields. */
function isSameJson(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b
  if (Array.isArray(a) !== Array.isArray(b)) return false
  if (!Array.isArray(a) || !Array.isArray(b))
    return isSameJson(Object.keys(a), Object.keys(b)) && isSameJson(Object.values(a), Object.values(b))
  if (a.length !== b.length) return false
  for (let index = 0; index < a.length; index++)
    if (a[index] !== b[index] && !isSameJson(a[index], b[index])) return false
  return true
}

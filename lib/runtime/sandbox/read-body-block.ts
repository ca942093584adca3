import { inflateRawSync } from 'node:zlib'
import { LRUCache } from 'lru-cache'
import type { Body } from '../../simulator/protocol/message.ts'
import type { BodyContent } from '../../simulator/trace/lazy-body.ts'
import type { BodyBlock } from './body-blocks.ts'

/** Stops a compromised runner's compression bomb. The JSON of a valid 1 MB message can be several times as long. */
const maxInflatedBytes = 2 ** 24

/** Returns the block's contents in order, without decoding them. */
export function readBodyBlock({ data, digests, bytes }: BodyBlock): BodyContent[] {
  const compressed = Buffer.from(data, 'base64')
  return digests.map((digest, line) => new CompressedContent(compressed, line, digest, Number(bytes[line])))
}

// Checks read bodies roughly in time order, so the caches need to cover only the messages that are in flight together.
const inflatedBlocks = new LRUCache<Buffer, string[]>({ max: 64 })
const decodedContents = new LRUCache<BodyContent, Body>({
  maxSize: 2_000_000,
  sizeCalculation: (_, { bytes }) => Math.min(bytes, 200_000),
})

class CompressedContent implements BodyContent {
  readonly #block: Buffer
  readonly #line: number
  readonly digest: string
  readonly bytes: number

  constructor(block: Buffer, line: number, digest: string, bytes: number) {
    this.#block = block
    this.#line = line
    this.digest = digest
    this.bytes = bytes
  }

  read(): Body {
    const cached = decodedContents.get(this)
    if (cached !== undefined) return cached
    const lines =
      inflatedBlocks.get(this.#block) ??
      inflateRawSync(this.#block, { maxOutputLength: maxInflatedBytes }).toString().split('\n')
    inflatedBlocks.set(this.#block, lines)
    const body = JSON.parse(lines[this.#line] as string) as Body
    decodedContents.set(this, body)
    return body
  }
}

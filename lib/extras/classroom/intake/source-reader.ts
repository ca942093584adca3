import { hash } from 'node:crypto'
import { dirname, join } from 'node:path'
import { decodeText } from '../../../common/decode-text.ts'
import { isUntouchedStub } from '../../../course/track/stubs.ts'
import { listImportTargets } from '../../../course/workspace/program-sources.ts'
import { readBounded } from '../isolation/files.ts'

type SourceFacts = {
  hash?: string
  isEmpty: boolean
  /** False for UTF-16, and for a document or binary file under any name. */
  isPlainText: boolean
  isStub: boolean
  isEntryPoint: boolean
  handlesMessages: boolean
  /** For each relative import, the paths that it can resolve to, starting with the path as written. */
  imports: string[][]
}

/** Inspects a limited amount of one learner's source code, without building it. */
export class SourceReader {
  #bytesLeft = 32 * 2 ** 20
  #importsLeft = 5000
  readonly #facts = new Map<string, SourceFacts>()

  inspect({ file }: { file: string }): SourceFacts {
    return this.#facts.getOrInsertComputed(file, () => this.#read(file))
  }

  #read(file: string): SourceFacts {
    if (this.#bytesLeft < 0) return unread
    let bytes: Buffer
    try {
      bytes = readBounded(file)
    } catch {
      return unread
    }
    this.#bytesLeft -= bytes.length
    const source = decodeText(bytes)
    const imports: string[][] = []
    for (const [, specifier] of source.matchAll(commentOrImport))
      if (specifier && this.#importsLeft-- > 0)
        imports.push(listImportTargets(join(dirname(file), specifier)))
    return {
      hash: hash('sha256', bytes).slice(0, 16),
      isEmpty: source.trim() === '',
      isPlainText: !bytes.includes(0) && !/^(%PDF|\{\\rtf)/.test(source),
      isStub: isUntouchedStub(source),
      isEntryPoint: /\bexport\s+default\b|\bstdin\b|\bfunc main\(/.test(source),
      handlesMessages: /\.on\(|\bstdin\b|\bin_reply_to\b|\bfunc main\(/.test(source),
      imports,
    }
  }
}

/** A file that we couldn't read may be a program. */
const unread: SourceFacts = {
  isEmpty: false,
  isPlainText: true,
  isStub: false,
  isEntryPoint: true,
  handlesMessages: true,
  imports: [],
}

/** Unlike `listImportPaths`, this skips comments and takes linear time on hostile input. */
const commentOrImport =
  /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|\b(?:from|import|require)[\s(]{0,20}['"`](\.[^'"`\n]{0,512})/g

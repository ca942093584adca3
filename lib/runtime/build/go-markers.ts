// Every simulated build has markers, and a recording only reads their memory. A second build for recording would repeat
// some runs differently: its stacks grow at other times, which draws on the generator that `select` uses.

import { readFile } from 'node:fs/promises'
import type { GoSource } from '../program/bundle.ts'
import { type GoSite, type GoSyntax, listGoSites } from '../program/go-syntax.ts'
import { applyEdits, type Edit } from '../program/syntax-tree.ts'
import type { Overlay } from './go-overlay.ts'
import { type ParserOptions, parseGo } from './go-parser.ts'

/** Names a compiled file. If the file is a copy, `prefix` is the text that was put before the learner's. */
export type FindOrigin = (compiled: string) => Pick<GoSource, 'file' | 'stackPath'> & { prefix?: string }

const marks = '__workbenchMarks'

/** Marks the files of each package, of which main is the last. No marker adds a line, so stack traces stay true. */
export async function markPackages(
  packages: string[][],
  options: ParserOptions & { findOrigin?: FindOrigin },
): Promise<{ overlay: Overlay; sources: GoSource[] }> {
  const { findOrigin = (file): ReturnType<FindOrigin> => ({ file, stackPath: file }) } = options
  const files = await Promise.all(
    packages.flat().map(async (compiled) => {
      const { prefix = '', ...origin } = findOrigin(compiled)
      return {
        compiled,
        prefix,
        source: { ...origin, text: (await readFile(compiled, 'utf8')).slice(prefix.length) },
      }
    }),
  )
  // The compiler reports a syntax error better.
  const parsed = await parseGo(
    files.map(({ source }) => source.text),
    options,
  ).catch((): GoSyntax[] => [])
  const words = 1 + parsed.flatMap(listGoSites).length
  const overlay: Overlay = new Map()
  let firstWord = 1
  for (const [index, { compiled, prefix, source }] of files.entries()) {
    const syntax = parsed[index]
    if (syntax === undefined) continue
    const sites = listGoSites(syntax)
    const isFirst = packages.some(([first]) => first === compiled)
    const isMain = packages.at(-1)?.[0] === compiled
    const imports = [
      isFirst && '; import __workbenchUnsafe "unsafe"',
      isMain && '; import __workbenchRuntime "runtime"',
    ]
    const insertions = [
      { start: syntax.header, text: imports.filter(Boolean).join('') },
      ...listMarkers(sites, firstWord),
    ]
    const declarations = (isFirst ? declareMarks(words) : '') + (isMain ? declareHostCalls(words) : '')
    overlay.set(compiled, prefix + applyEdits(source.text, insertions) + declarations)
    firstWord += sites.length
  }
  return { overlay, sources: files.map(({ source }, index) => ({ ...source, syntax: parsed[index] })) }
}

/** At one place, a block closes first. The others are already in order: an entry, a `case`, its statement, an exit. */
function listMarkers(sites: GoSite[], firstWord: number): Edit[] {
  const closers = sites.flatMap((site) =>
    site.kind === 'statement' && site.statement.isElseIf ? { start: site.statement.end, text: '}' } : [],
  )
  const markers = sites.map((site, index): Edit => {
    const word = `${marks}[${firstWord + index}]`
    if (site.kind === 'entry') return { start: site.at, text: `${marks}[0]--; ${word} = ${marks}[0];` }
    if (site.kind === 'statement')
      return { start: site.at, text: `${site.statement.isElseIf ? '{' : ''}${word}++;` }
    return { start: site.at, text: `;${word}++` }
  })
  return [...closers, ...markers]
}

/** The linker gives all the packages one array. */
const declareMarks = (words: number): string => `
//go:linkname ${marks} workbench.marks
var ${marks} [${words}]uint32
var _ __workbenchUnsafe.Pointer
`

/** The other side is in ../go/machine.ts. Listing the goroutines allocates, so it's done only when a recording ends. */
const declareHostCalls = (words: number): string => `
//go:wasmimport workbench setMarks
func __workbenchSetMarks(address __workbenchUnsafe.Pointer, words int32) int32

var _ = __workbenchSetMarks(__workbenchUnsafe.Pointer(&${marks}), ${words})

//go:wasmimport workbench setStacks
func __workbenchSetStacks(address __workbenchUnsafe.Pointer, bytes int32)

//go:wasmexport workbenchListGoroutines
func __workbenchListGoroutines() {
	size := 4096 * (__workbenchRuntime.NumGoroutine() + 1)
	if size > 1<<21 { size = 1<<21 }
	stacks := make([]byte, size)
	__workbenchSetStacks(__workbenchUnsafe.Pointer(&stacks[0]), int32(__workbenchRuntime.Stack(stacks, true)))
}
`

import type { SourceMapPayload } from 'node:module'
import type { GoSyntax } from './go-syntax.ts'
import type { OtherRuntime } from './other-runtimes.ts'
import type { SourceLocation } from './source-location.ts'

/** The learner's program, built for the sandbox. `file` is its entry point. Each kind has a module in ../kinds. */
export type Bundle = ScriptBundle | GoBundle

/** A TypeScript or JavaScript program as one script. `node-js` is a Maelstrom node, which needs the Node.js shim. */
export type ScriptBundle = {
  kind: 'node-api' | 'node-js'
  file: string
  code: string
  /** The standard allows a source to be null, but esbuild's never is. */
  sourceMap: Omit<SourceMapPayload, 'sources' | 'sourcesContent'> & {
    sources: string[]
    sourcesContent: string[]
  }
}

export type GoBundle = {
  kind: 'go'
  file: string
  /** WebAssembly, in base64. */
  code: string
  /** The toolchain's wasm_exec.js. */
  glue: string
  /** The files of the learner's own packages. */
  sources: GoSource[]
  /** Covers every package outside the standard library. Unlike `code`, it doesn't depend on Go's version or on ours. */
  sourceHash: string
}

/** `stackPath` names the file in stack traces. Without `syntax`, the program has no markers. */
export type GoSource = { file: string; stackPath: string; text: string; syntax: GoSyntax | undefined }

/** What a runner needs of a bundle. */
export type Executable =
  | Pick<ScriptBundle, 'kind' | 'code'>
  | (Pick<GoBundle, 'kind' | 'code' | 'glue'> & { sources: Pick<GoSource, 'stackPath'>[] })

export function toExecutable(program: Executable): Executable {
  if (program.kind !== 'go') return { kind: program.kind, code: program.code }
  const { kind, code, glue, sources } = program
  return { kind, code, glue, sources: sources.map(({ stackPath }) => ({ stackPath })) }
}

export type BundleResult<Built = Bundle> =
  { kind: 'built'; bundle: Built } | { kind: 'build-error'; error: BuildError }

export type BuildError = {
  message: string
  location?: SourceLocation
  frame?: string
  unresolvedImport?: string
  /** Set if the program imports something that the sandbox lacks, so that it may be correct. */
  isUnsupported?: true
  /** The runtime that has that import, unless it's Node.js. */
  needsRuntime?: OtherRuntime
}

import type { SourceMapPayload } from 'node:module'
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
  /** Stack frames below this folder are in the learner's code. */
  sourceRoot: string
}

/** What a runner needs of a bundle. */
export type Executable = Pick<ScriptBundle, 'kind' | 'code'> | Pick<GoBundle, 'kind' | 'code' | 'glue'>

export function toExecutable(program: Executable): Executable {
  const { kind, code } = program
  return kind === 'go' ? { kind, code, glue: program.glue } : { kind, code }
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

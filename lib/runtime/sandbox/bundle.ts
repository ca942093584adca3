import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import path from 'node:path'
import type { Message as BuildMessage, BuildOptions, Plugin } from 'esbuild'
import { builtInModuleNames } from './node-js/names.ts'
import { createNodeJsBuildOptions, mayReadStdin } from './node-js-build.ts'
import { compileScript, nodeJsHeader } from './script.ts'
import { programScriptName } from './script-names.ts'
import {
  type BuildError,
  type Bundle,
  formatLocation,
  parseStackLocations,
  readCodeFrame,
  type SourceLocation,
} from './source-location.ts'

export type BundleResult = { kind: 'built'; bundle: Bundle } | { kind: 'build-error'; problem: BuildError }

/**
 * Makes one script of the learner's file and whatever local files it imports. Only syntax is looked at: types are
 * the editor's business. A program that reads standard input, as Maelstrom's nodes do, finds Node.js around it.
 * With `confinement` (see confined/imports.ts), that plugin supplies every file in place of the file system.
 */
export async function bundleProgram(file: string, confinement?: Plugin): Promise<BundleResult> {
  if (file.endsWith('.go')) return (await import('./go/build.ts')).buildGo(file)
  const bundled = await bundleWith(
    file,
    { entryPoints: [file], format: 'iife', globalName: '__program' },
    confinement,
  )
  if (bundled.kind === 'built' && !mayReadStdin(bundled.bundle.code)) return bundled
  const inNode = await bundleWith(file, createNodeJsBuildOptions(file), confinement, nodeJsHeader)
  // Of two errors the learner should hear of the one that is there in Node.js, too.
  if (inNode.kind === 'build-error') return namesBuiltIn(bundled) ? inNode : bundled
  return mayReadStdin(inNode.bundle.code) ? inNode : bundled
}

/** The esbuild namespace of a confined build's files. Their paths are relative to the entry file's folder. */
export const confinedNamespace = 'submission'

const stripNamespace = (name: string) => name.replace(new RegExp(`^${confinedNamespace}:`), '')

/** Whether a program does not build for want of a module that is there for one that reads standard input. */
function namesBuiltIn(bundled: BundleResult): boolean {
  return (
    bundled.kind === 'build-error' &&
    builtInModuleNames.some((name) => isNamed(name, bundled.problem.message))
  )
}

/** esbuild is loaded when first needed, and by `require`: an import would first scan it for exports, for 20 ms. */
async function bundleWith(
  file: string,
  options: BuildOptions,
  confinement: Plugin | undefined,
  beginning = '',
): Promise<BundleResult> {
  const { build } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild')
  try {
    const result = await build({
      ...options,
      // esbuild reads the package.json of any real folder that it's given.
      absWorkingDir: confinement ? path.parse(file).root : path.dirname(file),
      ...(confinement && options.stdin && { stdin: { ...options.stdin, resolveDir: '' } }),
      platform: 'neutral',
      mainFields: ['module', 'main'],
      bundle: true,
      write: false,
      outfile: 'program.js',
      target: 'es2022',
      sourcemap: 'external',
      sourcesContent: true,
      logLevel: 'silent',
      // A real import() would leave the node's realm.
      supported: { 'dynamic-import': false },
      tsconfigRaw: '{}',
      plugins: [
        typesOnly,
        nothingFromAfar,
        ...(options.plugins ?? []),
        ...(confinement ? [confinement] : []),
      ],
    })
    const [map, code] = ['.map', '.js'].map((ending) =>
      result.outputFiles?.find((out) => out.path.endsWith(ending)),
    )
    const bundle = {
      file,
      // The line of a "#!" stays, for the source map to fit, but it means nothing inside a function.
      code: beginning + (code?.text ?? '').replace(/^#!.*/, ''),
      sourceMap: JSON.parse(map?.text ?? '{}') as Bundle['sourceMap'],
    }
    bundle.sourceMap.sources = bundle.sourceMap.sources.map(stripNamespace)
    const problem = await refusal(bundle)
    return problem === undefined ? { kind: 'built', bundle } : { kind: 'build-error', problem }
  } catch (error) {
    const [first] = (error as { errors?: BuildMessage[] }).errors ?? []
    if (first === undefined) throw error
    // A confined build must never quote a file that the plugin didn't load.
    if (confinement && first.location && !first.location.file.startsWith(`${confinedNamespace}:`))
      return { kind: 'build-error', problem: await problemAt(undefined, 'an import is invalid', file) }
    return { kind: 'build-error', problem: await describe(first, file) }
  }
}

/**
 * Another program, of the same file, has another hash. Comments and white space are no part of it, but all files that
 * are imported are; of a file that does not build, it is what is wrong with it.
 */
export function hashBundle(bundled: BundleResult): string {
  const text = bundled.kind === 'built' ? bundled.bundle.code : bundled.problem.message
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

/** The learner's API is types only: importing it by name must not be an error, and gives nothing. */
const typesOnly: Plugin = {
  name: 'types-only',
  setup(build) {
    build.onResolve({ filter: /^gossip-workbench$/ }, () => ({
      path: 'gossip-workbench',
      namespace: 'types-only',
    }))
    build.onLoad({ filter: /.*/, namespace: 'types-only' }, () => ({ contents: 'module.exports = {}' }))
  },
}

/** The bundler takes an address for something that will be there when the program runs. */
const nothingFromAfar: Plugin = {
  name: 'nothing-from-afar',
  setup(build) {
    build.onResolve({ filter: /^(https?:)?\/\// }, ({ path: address }) => ({
      errors: [{ text: `Could not resolve "${address}"` }],
    }))
  },
}

/** What the engine has against a script that the bundler has let through, such as a regular expression that is none. */
async function refusal(bundle: Bundle): Promise<BuildError | undefined> {
  try {
    compileScript(bundle.code)
    return undefined
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    // The place stands above the message: file and line, then the line itself, then a marker below it.
    const [, line, marker = ''] = /^.*:(\d+)\n.*\n(\s*\^)/.exec(error.stack ?? '') ?? []
    const [place] = parseStackLocations(`at ${programScriptName}:${line}:${marker.length}`, bundle)
    return problemAt(place, error.message.replace(/\.$/, ''), bundle.file)
  }
}

async function describe({ text, location }: BuildMessage, file: string): Promise<BuildError> {
  // esbuild counts lines from 1 and columns from 0.
  const place = location && {
    file: path.resolve(path.dirname(file), stripNamespace(location.file)),
    line: location.line,
    column: location.column + 1,
  }
  return problemAt(place ?? undefined, inOurWords(text), file)
}

async function problemAt(place: SourceLocation | undefined, what: string, file: string): Promise<BuildError> {
  if (place === undefined) return { message: `${path.basename(file)} does not build: ${what}.` }
  const frame = await readCodeFrame(place)
  return { message: `${formatLocation(place)}: ${what}.`, place, ...(frame === undefined ? {} : { frame }) }
}

function inOurWords(text: string): string {
  const [, name] = /^Could not resolve "([^"]+)"/.exec(text) ?? []
  if (name !== undefined) return /^(\.|\/(?!\/))/.test(name) ? noSuchFile(name) : noSuchModule(name)
  return text.startsWith('Top-level await') ? noAwaitOutside : text
}

const noSuchFile = (name: string) => `the file "${name}" was not found`
const noSuchModule = (name: string) =>
  `"${name}" does not exist here. A node has its messages, its timers, its clock and its dice, and no file system, network or packages of Node.js`
const isNamed = (name: string, message: string) =>
  ['', 'node:'].some((prefix) => message.includes(noSuchModule(prefix + name)))
const noAwaitOutside =
  'await stands outside of all functions, and a node starts without waiting. Move it into the function that you export'

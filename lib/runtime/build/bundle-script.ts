import { existsSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import path from 'node:path'
import { unescape as decodePath } from 'node:querystring'
import type { Message as BuildMessage, BuildOptions, Loader, Plugin } from 'esbuild'
import type { BuildError, BundleResult, ScriptBundle } from '../program/bundle.ts'
import { markRealms, mayKeepGlobalState } from '../program/global-state.ts'
import { findRuntimeOfImport } from '../program/other-runtimes.ts'
import { compileScript } from '../program/script.ts'
import { locateScriptFrames } from '../program/script-frames.ts'
import { programScriptName } from '../program/script-names.ts'
import { formatLocation, readCodeFrame, type SourceLocation } from '../program/source-location.ts'
import { describeUnsupported, findPackageName } from '../program/unsupported.ts'
import { restoreClassNames } from './class-names.ts'
import { findEncodingError } from './encoding-error.ts'

/** Keeps a build to one folder: `plugin` loads every file, and an error may quote only the files that `mayQuote` accepts. */
export type Confinement = { plugin: Plugin; mayQuote(file: string): boolean }

const listLetterCases = ([first, ...rest]: string): string[] =>
  first === undefined
    ? ['']
    : listLetterCases(rest.join('')).flatMap((tail) => [first + tail, first.toUpperCase() + tail])

/** esbuild recognizes only lowercase extensions. */
const loaders = Object.fromEntries(
  ['js', 'mjs', 'cjs', 'ts', 'mts', 'cts', 'json'].flatMap((extension) =>
    listLetterCases(extension)
      .slice(1)
      .map((variant) => [`.${variant}`, extension.replace(/^[mc]/, '') as Loader]),
  ),
)

/** Bundles the learner's file and its local imports into one script, without type checking. */
export async function bundleScript(
  kind: ScriptBundle['kind'],
  file: string,
  options: BuildOptions,
  confinement: Confinement | undefined,
): Promise<BundleResult<ScriptBundle>> {
  // `import` would spend 20 ms scanning esbuild for exports.
  const { build } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild')
  try {
    const result = await build({
      ...options,
      absWorkingDir: path.dirname(file),
      platform: 'neutral',
      mainFields: ['module', 'main'],
      bundle: true,
      write: false,
      outfile: 'program.js',
      target: 'node26',
      sourcemap: 'external',
      sourcesContent: true,
      logLevel: 'silent',
      // A real import() would leave the node's realm.
      supported: { 'dynamic-import': false, ...options.supported },
      tsconfigRaw: '{}',
      loader: loaders,
      plugins: [specialImports, ...(options.plugins ?? []), ...(confinement ? [confinement.plugin] : [])],
    })
    const [map, code] = ['.map', '.js'].map((extension) =>
      result.outputFiles?.find((out) => out.path.endsWith(extension)),
    )
    const bundle = {
      kind,
      file,
      // A shebang is invalid inside a function. Keep its empty line so that the source map still matches.
      code: (code?.text ?? '').replace(/^#!.*/, ''),
      sourceMap: JSON.parse(map?.text ?? '{}') as ScriptBundle['sourceMap'],
    }
    bundle.code = restoreClassNames(bundle)
    if (mayKeepGlobalState(bundle)) bundle.code = markRealms(bundle.code, 'separate')
    // esbuild percent-encodes these paths.
    bundle.sourceMap.sources = bundle.sourceMap.sources.map((source) => decodePath(source))
    const error = await findSyntaxError(bundle)
    return error === undefined ? { kind: 'built', bundle } : { kind: 'build-error', error }
  } catch (error) {
    const [first] = (error as { errors?: BuildMessage[] }).errors ?? []
    if (first === undefined) throw error
    const quoted = first.location && path.resolve(path.dirname(file), first.location.file)
    if (quoted && confinement?.mayQuote(quoted) === false)
      return { kind: 'build-error', error: await createBuildError(undefined, 'an import is invalid', file) }
    const encodingError = quoted ? await findEncodingError(quoted) : undefined
    return { kind: 'build-error', error: encodingError ?? (await toBuildError(first, file)) }
  }
}

const specialImports: Plugin = {
  name: 'special-imports',
  setup(build) {
    // The learner API has only types, so it resolves to an empty module.
    build.onResolve({ filter: /^gossip-workbench$/ }, () => ({
      path: 'gossip-workbench',
      namespace: 'types-only',
    }))
    build.onLoad({ filter: /.*/, namespace: 'types-only' }, () => ({ contents: 'module.exports = {}' }))
    // Makes an import of a URL a build error. esbuild would otherwise treat it as external.
    build.onResolve({ filter: /^(https?:)?\/\// }, ({ path: url }) => ({
      errors: [{ text: 'URL import', detail: url }],
    }))
    // Stops a test file at its own import. The build would otherwise fail somewhere inside the test library.
    build.onResolve({ filter: /^(gossip-workbench\/testing|vitest)$/ }, ({ path: name }) => ({
      errors: [
        {
          text: `"${name}" is for tests, and a node's program can't import it. To run a test, use \`npx vitest run\``,
        },
      ],
    }))
  },
}

/** Finds syntax errors that esbuild accepts but V8 rejects, such as an invalid regular expression. */
async function findSyntaxError(bundle: ScriptBundle): Promise<BuildError | undefined> {
  try {
    compileScript(bundle)
    return undefined
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    // The stack starts with three lines: "file:line", the source, and a caret under the column.
    const [, line, marker = ''] = /^.*:(\d+)\n.*\n(\s*\^)/.exec(error.stack ?? '') ?? []
    const [location] = locateScriptFrames(`at ${programScriptName}:${line}:${marker.length}`, bundle)
    return createBuildError(location, error.message.replace(/\.$/, ''), bundle.file)
  }
}

async function toBuildError({ text, location, detail }: BuildMessage, file: string): Promise<BuildError> {
  // esbuild counts lines from 1 and columns from 0.
  const sourceLocation = location && {
    file: path.resolve(path.dirname(file), location.file),
    line: location.line,
    column: location.column + 1,
  }
  const unresolvedImport =
    typeof detail === 'string' ? detail : /^Could not resolve "([^"]+)"/.exec(text)?.[1]
  const needsRuntime = findRuntimeOfImport(unresolvedImport ?? '')
  const feature = needsRuntime ? `"${unresolvedImport}"` : findUnsupportedImport(text, unresolvedImport)
  if (feature !== undefined) {
    const reason = describeUnsupported(feature, findPackageName(location?.file ?? ''), needsRuntime)
    const error = await createBuildError(sourceLocation ?? undefined, reason, file)
    return {
      ...error,
      ...(unresolvedImport !== undefined && { unresolvedImport }),
      isUnsupported: true,
      ...(needsRuntime && { needsRuntime }),
    }
  }
  if (unresolvedImport !== undefined) {
    const error = await createBuildError(
      sourceLocation ?? undefined,
      describeUnresolvedImport(unresolvedImport, location?.file ?? '', sourceLocation?.file ?? file),
      file,
    )
    return { ...error, unresolvedImport }
  }
  const reason = text.startsWith('Top-level await')
    ? "top-level await isn't supported. Move it into the exported function"
    : text
  return createBuildError(sourceLocation ?? undefined, reason, file)
}

/** The feature that an import needs, if the import would work outside the sandbox. */
function findUnsupportedImport(errorText: string, unresolvedImport: string | undefined): string | undefined {
  if (unresolvedImport !== undefined) return isBuiltin(unresolvedImport) ? `"${unresolvedImport}"` : undefined
  if (errorText.startsWith('No loader is configured for ".wasm"')) return 'WebAssembly'
  return errorText.startsWith('No loader is configured for ".node"') ? 'native code' : undefined
}

async function createBuildError(
  location: SourceLocation | undefined,
  reason: string,
  file: string,
): Promise<BuildError> {
  if (location === undefined) return { message: `${path.basename(file)} does not build: ${reason}.` }
  const frame = await readCodeFrame(location)
  return {
    message: `${formatLocation(location)}: ${reason}.`,
    location,
    ...(frame === undefined ? {} : { frame }),
  }
}

/** `importer` is the importing file, and `importerName` is its path from the program's folder. */
function describeUnresolvedImport(name: string, importerName: string, importer: string): string {
  if (/^(\.|\/(?!\/))/.test(name)) return `the file "${name}" was not found`
  const user = findPackageName(importerName)
  if (/^(\w+:|\/\/|#)/.test(name)) return describeUnsupported(`"${name}"`, user)
  const packageName = findPackageName(`node_modules/${name}`) ?? name
  const folders = createRequire(importer).resolve.paths(name) ?? []
  if (folders.some((folder) => existsSync(path.join(folder, packageName))))
    return (
      `the package "${packageName}" is installed, but the sandbox found no module "${name}" in it. ` +
      'Check the name, or run a stdin/stdout node as a real process, with `grade --real`'
    )
  const neededBy = user === undefined ? '' : `, which "${user}" needs,`
  return (
    `the package "${packageName}"${neededBy} isn't installed. ` +
    `Run \`npm install\`, or \`npm install ${packageName}\` if package.json doesn't list it`
  )
}

/** Resolves the Node.js modules in `names` to calls of `__builtIn`. */
export const shimModules = (names: string[]): Plugin => ({
  name: 'shim-built-ins',
  setup(build) {
    build.onResolve({ filter: new RegExp(`^(node:)?(${names.join('|')})$`) }, ({ path: name }) => ({
      path: name.replace('node:', ''),
      namespace: 'node-js',
    }))
    build.onLoad({ filter: /.*/, namespace: 'node-js' }, ({ path: name }) => ({
      contents: `module.exports = __builtIn(${JSON.stringify(name)})`,
    }))
  },
})

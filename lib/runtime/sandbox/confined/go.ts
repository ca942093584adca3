import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import {
  compileWasm,
  findModuleRoot,
  findPrograms,
  go,
  parseGoErrors,
  readGoSettings,
  toBundleResult,
  wasmTarget,
} from '../go/build.ts'
import type { BundleResult } from '../source-location.ts'
import { isWithin, readBounded, realPathWithin, submissionLimits } from './files.ts'

/** The submission's path in the binary and its stack traces, on every machine. */
const virtualRoot = '/submission'

const confinedEnv = {
  ...wasmTarget,
  CGO_ENABLED: '0',
  GO111MODULE: 'on',
  GOFLAGS: '-trimpath -buildvcs=false -pgo=off',
  GONOPROXY: 'none',
  GOTOOLCHAIN: 'local',
  GOVCS: '*:off',
  GOWORK: 'off',
}

/** An unavailable module proxy, a full disk or a killed compiler must not become a cached grade. */
const machineFailure =
  /@v\S+: (verifying \S+ \S+ )?(Get "|read "|reading \S+ (401|407|429|5\d\d) )|: (module lookup disabled by GOPROXY=off|no space left on device|permission denied|read-only file system|signal: killed)$/m

class SubmissionError extends Error {}

/**
 * Builds an untrusted Go program from a copy of `root`, the real path of one learner's folder. Throws if the toolchain
 * or the module proxy fails.
 */
export async function buildConfinedGo(file: string, root: string): Promise<BundleResult> {
  const scratch = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'workbench-go-')))
  try {
    return await buildIn(scratch, file, root)
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error
    return {
      kind: 'build-error',
      problem: { message: `${path.basename(file)} does not build: ${error.message}.` },
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

async function buildIn(scratch: string, file: string, root: string): Promise<BundleResult> {
  const settings = await readGoSettings(scratch, confinedEnv)
  // Even with GOVCS off, "direct" sends an HTTP request to any host that an import names.
  const env = {
    ...confinedEnv,
    GOPROXY: settings.GOPROXY.replace(/(^|[,|])\s*direct\s*([,|].*)?$/, '') || 'off',
  }
  const output = path.join(scratch, 'program.wasm')
  const defaultModule = `module submission\ngo ${/\d+\.\d+/.exec(settings.GOVERSION)?.[0]}\n`
  // This also stops Go's search for a go.mod in parent folders.
  writeFileSync(path.join(scratch, 'go.mod'), defaultModule)

  const copy = mkdtempSync(path.join(scratch, 'copy-'))
  const copied = copySubmission(root, copy)
  if (!copied.has(file))
    throw new SubmissionError(
      `expected a readable file of at most ${submissionLimits.fileBytes / 2 ** 20} MB`,
    )
  const name = path.basename(file)
  const folder = path.join(copy, path.relative(root, path.dirname(file)))
  const hasModule = findModuleRoot(folder) !== scratch
  if (!hasModule) writeFileSync(path.join(copy, 'go.mod'), defaultModule)
  const programs = await findPrograms(folder)
  if (programs.length > 1) for (const other of programs) if (other !== name) rmSync(path.join(folder, other))

  // Loose files next to the program may be its helpers or unrelated, so fall back to the file alone.
  const targets = hasModule && programs.length <= 1 ? ['.'] : ['.', `./${name}`]
  let errors = ''
  for (const target of targets) {
    try {
      await checkReplacements(findModuleRoot(folder), copy, env)
      await checkPackages(target, folder, env)
      return toBundleResult(
        file,
        await compileWasm(target, folder, output, settings, env),
        path.normalize(virtualRoot),
      )
    } catch (error) {
      const { code, stderr } = error as { code?: unknown; stderr?: string }
      if (/^fatal error: .*memory/m.test(stderr ?? ''))
        throw new SubmissionError('the compiler ran out of memory')
      if (code !== 1 || !stderr || machineFailure.test(stderr)) throw error
      errors ||= stderr
    }
  }

  // Blame the submission only if the toolchain can build an empty program.
  writeFileSync(path.join(scratch, 'empty.go'), 'package main\nimport _ "os"\nfunc main() {}\n')
  await compileWasm('empty.go', scratch, output, settings, env)

  for (const key of ['GOMODCACHE', 'GOROOT'] as const)
    errors = errors.replaceAll(path.relative(folder, settings[key]), key).replaceAll(settings[key], key)
  const problem = await parseGoErrors(normalizeErrors(errors, copy, folder), file, (source) =>
    copied.has(source),
  )
  return { kind: 'build-error', problem }
}

/** Makes paths relative to `folder`, and removes proxy URLs, download progress and the order of parallel compiles. */
function normalizeErrors(stderr: string, copy: string, folder: string): string {
  return stderr
    .replaceAll(copy, virtualRoot)
    .replace(
      new RegExp(`(?<![\\w.])${virtualRoot}\\b[^:\\n]*`, 'g'),
      (source) => path.relative(folder.replace(copy, virtualRoot), source) || '.',
    )
    .replace(/reading \w+:\/\/\S+/g, 'reading GOPROXY:')
    .replace(/^go: downloading .*\n/gm, '')
    .split(/^(?=# )/m)
    .sort()
    .join('')
}

/** Copies the bounded regular files that belong to `root`, and returns their original paths. */
function copySubmission(root: string, copy: string): Set<string> {
  const { files, totalBytes } = submissionLimits
  const copied = new Set<string>()
  const folders = ['']
  let entries = 0
  let bytes = 0
  for (const folder of folders) {
    for (const entry of tryRead(() => readdirSync(path.join(root, folder), { withFileTypes: true })) ?? []) {
      if (++entries > files) throw new SubmissionError(`the submission has more than ${files} files`)
      const name = path.join(folder, entry.name)
      if (entry.isDirectory()) {
        // A folder named go.mod would make findModuleRoot disagree with Go about the module's root.
        if (!/^(\.git|node_modules|go\.mod)$/i.test(entry.name)) folders.push(name)
        continue
      }
      const real = realPathWithin(root, path.join(root, name))
      const content = real && tryRead(() => readBounded(real))
      if (!content) continue
      bytes += content.length
      if (bytes > totalBytes)
        throw new SubmissionError(`the submission is larger than ${totalBytes / 2 ** 20} MB`)
      mkdirSync(path.join(copy, folder), { recursive: true })
      writeFileSync(path.join(copy, name), name.endsWith('.go') ? pinLocations(content, name) : content)
      copied.add(path.join(root, name))
    }
  }
  return copied
}

function tryRead<Result>(read: () => Result): Result | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** Disables the file's line directives and adds our own. TextDecoder drops a BOM, which is valid only at offset 0. */
function pinLocations(content: Buffer, name: string): string {
  const source = new TextDecoder().decode(content).replace(/(^\/\/|\/\*)line /gm, '$1LINE ')
  return `//line ${virtualRoot}/${name.replaceAll(path.sep, '/').replaceAll('\n', ' ')}:1:1\n${source}`
}

/** Go ignores replace directives outside the main module. */
async function checkReplacements(module: string, copy: string, env: object): Promise<void> {
  type Replacement = Record<'Old' | 'New', { Path: string; Version?: string }>
  const replacements: Replacement[] =
    JSON.parse(await go(['mod', 'edit', '-json'], module, env)).Replace ?? []
  for (const { Old, New } of replacements)
    if (!New.Version && !isWithin(copy, path.resolve(module, New.Path)))
      throw new SubmissionError(`go.mod must replace ${Old.Path} with a relative path inside the submission`)
}

/** The assembler can #include any file. Dependencies are checked too, because a learner can publish a module. */
async function checkPackages(target: string, folder: string, env: object): Promise<void> {
  const listing = await go(['list', '-deps', '-json=Name,Dir,Standard,SFiles', target], folder, env)
  const packages: { Name: string; Dir: string; Standard?: true; SFiles?: string[] }[] = listing
    .split(/^(?=\{)/m)
    .map((json) => JSON.parse(json))
  if (packages.at(-1)?.Name !== 'main') throw new SubmissionError('expected package main')
  for (const { Name, Dir, Standard, SFiles = [] } of packages)
    if (!Standard && SFiles.some((name) => statSync(path.join(Dir, name)).size > 0))
      throw new SubmissionError(`package ${Name} contains assembly, which submissions can't use`)
}

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { isGoFile, isGoPackageFile } from '../../common/language.ts'
import { maxSourceBytes } from '../../common/source-size.ts'
import { getImportBase, isRelativeImport, listImportPaths } from './import-paths.ts'
import { listAncestors, resolveLinks } from './paths.ts'

/** Lists the paths that a program's build depends on, including those where a missing import could appear. */
export function listProgramSources(file: string): string[] {
  const paths = new Set([file])
  // Set iteration also visits elements added during the loop.
  for (const path of paths) for (const dependency of listDependencies(path)) paths.add(dependency)
  return [...paths]
}

function listDependencies(file: string): string[] {
  try {
    // Reading a pipe could block forever.
    const stats = statSync(file, { throwIfNoEntry: false })
    if (!stats?.isFile() || stats.size > maxSourceBytes) return []
    if (isGoFile(file)) return listGoDependencies(file)
    if (!/\.[cm]?[jt]sx?$/i.test(file)) return []
    const folder = getImportBase(file)
    return listImportPaths(readFileSync(file, 'utf8')).flatMap((name) => listImportCandidates(name, folder))
  } catch {
    // The build reports an unreadable file.
    return []
  }
}

/** The paths that an import in `folder` can resolve to, best first. A package is represented by its manifest. */
export function listImportCandidates(specifier: string, folder: string): string[] {
  if (!isRelativeImport(specifier) && !isAbsolute(specifier)) {
    // A package can have thousands of files, so only notice when it's installed or updated.
    const [name = ''] = /^(@[^/]+\/)?[^/]+/.exec(specifier) ?? []
    return listAncestors(folder).map((parent) => join(parent, 'node_modules', name, 'package.json'))
  }
  return listImportTargets(resolve(folder, specifier))
}

/** The files that an import of `path` can resolve to. */
export function listImportTargets(path: string): string[] {
  return [
    path,
    path.replace(/\.([cm]?)js$/, '.$1ts'),
    ...implicitExtensions.flatMap((extension) => [path + extension, join(path, `index${extension}`)]),
  ]
}

const implicitExtensions = ['.ts', '.tsx', '.js', '.jsx', '.json']

/** The rest of the file's package, and the packages that it imports from its own module. */
function listGoDependencies(file: string): string[] {
  const folder = resolveLinks(dirname(file))
  const root = listAncestors(folder).find((parent) => existsSync(join(parent, 'go.mod')))
  if (root === undefined) return []
  const manifest = join(root, 'go.mod')
  if (statSync(manifest).size > maxSourceBytes) return [manifest]
  const [, module] = /^module\s+"?([^\s"]+)/m.exec(readFileSync(manifest, 'utf8')) ?? []
  const packages = [...readFileSync(file, 'utf8').matchAll(/"([^"\s]+)"/g)].flatMap(([, name = '']) =>
    `${name}/`.startsWith(`${module}/`) ? [join(root, name.slice(module?.length))] : [],
  )
  return [manifest, join(root, 'go.sum'), ...[folder, ...packages].filter(existsSync).flatMap(listGoFiles)]
}

function listGoFiles(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => isGoPackageFile(name))
    .map((name) => join(folder, name))
}

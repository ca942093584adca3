import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { isGoPackageFile } from '../../common/language.ts'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { ignoreDiskError } from './disk-error.ts'

/** Explains what to pass instead of a folder that isn't a single Go program. */
export function describeFolder(folder: string): string {
  const manifest = join(folder, 'Cargo.toml')
  if (existsSync(manifest)) {
    const binary = join(
      folder,
      'target',
      'release',
      findCargoBinaryName(folder, readFileSync(manifest, 'utf8')),
    )
    return (
      `${folder} is a Cargo project. ` +
      `Run \`cargo build --release\` there, then run \`grade\` or \`test\` with \`--bin ${quoteForShell(binary)}\`.`
    )
  }
  const [program] = [folder, ...listPaths(folder), ...listPaths(join(folder, 'cmd'))].flatMap(findGoMainFiles)
  if (program === undefined) return `${folder} is a folder. Specify the program's file.`
  return `${folder} is a folder, not a single Go program. Specify one, such as ${quoteForShell(program)}.`
}

/** The Go files in `folder` that declare `func main`. */
export function findGoMainFiles(folder: string): string[] {
  const sources = listPaths(folder).filter((file) => isGoPackageFile(file))
  const hasMain = (file: string): boolean => /^func main\(\)/m.test(readFileSync(file, 'utf8'))
  return ignoreDiskError(() => sources.filter(hasMain)) ?? []
}

/** Returns a placeholder unless the project has exactly one binary. */
function findCargoBinaryName(folder: string, manifest: string): string {
  const readNames = (table: RegExp) => [...manifest.matchAll(table)].map(([, name]) => name)
  const declared = readNames(/^\[\[bin\]\][^[]*?^name\s*=\s*"(.+?)"/gms)
  const discovered = [
    ...(existsSync(join(folder, 'src', 'main.rs')) ? readNames(/^\[package\].*?^name\s*=\s*"(.+?)"/gms) : []),
    ...listPaths(join(folder, 'src', 'bin')).map((file) => basename(file, '.rs')),
  ]
  const [name, ...others] = declared.length > 0 ? declared : discovered
  return name !== undefined && others.length === 0 ? name : '<name>'
}

function listPaths(folder: string): string[] {
  return ignoreDiskError(() => readdirSync(folder).map((name) => join(folder, name))) ?? []
}

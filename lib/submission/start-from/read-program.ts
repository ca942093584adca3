import { isUtf8 } from 'node:buffer'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isGoFile } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import { isUntouchedStub } from '../../course/track/stubs.ts'
import type { Task } from '../../course/track/task.ts'
import { createNotAFileError, withDiskErrors } from '../../course/workspace/disk-error.ts'
import { isInside, resolveLinks } from '../../course/workspace/paths.ts'
import { checkSourceSize } from '../../course/workspace/program-file.ts'
import { listProgramSources } from '../../course/workspace/program-sources.ts'
import { findModuleRoot } from '../../runtime/build/go-build.ts'
import type { GoPackage } from './merge-go-stub.ts'

/** Throws a UserError unless the learner has written a program in `file`. */
export function readProgram(file: string, task: Task): string {
  const text = existsSync(file) ? readSource(file, task) : undefined
  if (text === undefined || isUntouchedStub(text, task))
    throw new UserError(
      'not-started',
      `Can't start from ${task.number}: you haven't written any code for it. Specify a task that you've started.`,
    )
  return text
}

/** Reads the rest of the package of the Go program `source`, which is to be copied to `target`. */
export function readGoPackage(source: string, target: string, task: Task): GoPackage {
  const folder = resolveLinks(dirname(source))
  const siblings = readdirSync(folder)
    .filter((name) => /^[^._].*\.go$/.test(name) && name !== basename(source))
    .map((name) => ({ path: name, text: readSource(join(folder, name), task) }))
  // In a folder of several programs, each is built alone.
  const files = siblings.some(({ text }) => /^func main\(\)/m.test(text)) ? [] : siblings
  const imported = listProgramSources(source).filter(
    (file) => isGoFile(file) && resolveLinks(dirname(file)) !== folder,
  )
  // Another module has its own packages, requirements and language version.
  const isMovable =
    findModuleRoot(folder) === resolveLinks(dirname(dirname(target))) &&
    !imported.some((file) => isInside(file, join(folder, 'internal'))) &&
    !files.some(({ path }) => path === basename(target))
  return { files, imported: imported.map((file) => readFileSync(file, 'utf8')), isMovable }
}

/** Rejects any encoding but UTF-8, because a guess could change the program's strings. Drops a byte order mark. */
function readSource(file: string, task: Task): string {
  const bytes = withDiskErrors(file, () => {
    // Reading a pipe could block forever.
    if (!statSync(file).isFile()) throw createNotAFileError(file)
    checkSourceSize(file)
    return readFileSync(file)
  })
  // Without a byte order mark, ASCII text in UTF-16 is valid UTF-8 with zero bytes.
  if (!isUtf8(bytes) || bytes.includes(0))
    throw new UserError(
      'not-utf8',
      `Can't copy ${task.number}: its file isn't UTF-8. It may be UTF-16 or Windows-1252. Save it as UTF-8, then try again.`,
    )
  return new TextDecoder().decode(bytes)
}

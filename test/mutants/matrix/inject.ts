import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { bundleProgram } from '../../../lib/runtime/kinds/bundle.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import type { Defect, SourceEdit } from '../defects/defect.ts'
import { subjectFile } from '../subject.ts'

/** Hooks add fields to messages, which must still fit in a packet. */
const roomForHooks: { [task: string]: SourceEdit[] } = { '5.6': [['headerBytes = 120', 'headerBytes = 300']] }

/** Throws if an edit no longer fits the solution. */
export function editSolution(task: Task, { name, edits, createHooks }: Defect): string {
  if (!createHooks && !edits?.[task.number]) throw new Error(`${name} has no edit for ${task.number}.`)
  let source = readFileSync(subjectFile(task), 'utf8')
  for (const [from, to] of [...(roomForHooks[task.number] ?? []), ...(edits?.[task.number] ?? [])]) {
    const parts = source.split(from)
    if (parts.length !== 2)
      throw new Error(`${name} expects one "${from}" in ${subjectFile(task)}, but found ${parts.length - 1}.`)
    source = parts.join(to)
  }
  return source
}

/** Builds the task's solution with the defect in it. */
export async function injectDefect(task: Task, defect: Defect): Promise<Bundle> {
  const locate = (file: string) => JSON.stringify(path.join(findPackageRoot(), 'test/mutants/defects', file))
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'defect-'))
  writeFileSync(path.join(folder.path, 'solution.ts'), editSolution(task, defect))
  writeFileSync(
    path.join(folder.path, 'program.ts'),
    `import { defects } from ${locate('index.ts')}
    import { wrapNode } from ${locate('wrap.ts')}
    import solution from './solution.ts'
    const defect = defects.find(({ name }) => name === '${defect.name}')
    export default (node) => solution(wrapNode(node, defect?.createHooks?.(node)))`,
  )
  const bundled = await bundleProgram(path.join(folder.path, 'program.ts'))
  if (bundled.kind !== 'built') throw new Error(bundled.error.message)
  return bundled.bundle
}

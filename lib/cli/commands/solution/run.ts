import { parse, relative } from 'node:path'
import { getLanguage, isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { readDesigns, type SolutionDesign } from '../../../course/track/solutions.ts'
import type { Task } from '../../../course/track/task.ts'
import { findTaskLanguage } from '../../../course/workspace/current-program.ts'
import { appendEntry } from '../../../course/workspace/journal.ts'
import { findLearner } from '../../../course/workspace/learner.ts'
import { getTaskProgress } from '../../../course/workspace/progress.ts'
import { highlightCode } from '../../../render/format/highlight.ts'
import { formatDesignRows, labelDesign } from '../../../render/wording/design-rows.ts'
import type { SolutionInvocation } from './command.ts'
import { printMine } from './print-mine.ts'

export async function run({
  args: [name = '', designName],
  options,
  context,
}: SolutionInvocation): Promise<number> {
  const task = resolveTask(name, context)
  if (options.mine) {
    printMine(task, designName, context)
    return 0
  }
  const learner = findLearner(context)
  const passed = learner !== undefined && getTaskProgress(learner.progress, task).status === 'passed'
  if (!passed && !options.spoil)
    throw new UserError(
      'not-passed',
      `You haven't passed ${task.number} yet. Try \`npx workbench hint ${task.number}\`, or add --spoil to see the solution anyway.`,
    )
  const language = options.lang ?? findTaskLanguage(learner?.workspace, task)
  const designs = readDesigns(task, language)
  const chosen = designName === undefined ? designs[0] : findDesign(task, designs, designName)
  const others = designs.filter((design) => design !== chosen)
  for (const [index, design] of [chosen, ...(options.variants ? others : [])].entries()) {
    if (index > 0) context.print('')
    const { file, source } = design
    const label = labelDesign(relative(findPackageRoot(), file), design, language)
    const program = `${formatHeader(task, label)}\n\n${source.trimEnd()}`
    context.print(highlightCode(program, getLanguage(file), context.style.paint))
  }
  const [example] = others
  if (example && !options.variants) {
    // This goes to stderr, so that redirected output is only the program.
    const flags = `${passed ? '' : ' --spoil'}${options.lang ? ` --lang ${options.lang}` : ''}`
    const command = `npx workbench solution ${task.number} ${example.name}${flags}`
    const heading = isGoFile(chosen.file) ? 'Other designs, in TypeScript or JavaScript:' : 'Other designs:'
    const rows = formatDesignRows(others).map((row) => `  ${row}`)
    context.notify(['', heading, ...rows, `Read one: ${command}`].join('\n'))
  }
  if (learner !== undefined) {
    appendEntry(learner.workspace, { kind: 'solution', task: task.number, at: context.date() })
  }
  return 0
}

/** The header is a comment, so that the output is still a valid program. */
const formatHeader = ({ number, title }: Task, file: string) =>
  `// ${number} ${title}\n// ${file.replaceAll('\\', '/')}`

function findDesign({ number }: Task, designs: SolutionDesign[], name: string): SolutionDesign {
  const design = designs.find((other) => other.name === parse(name).name)
  if (design) return design
  const names = designs.map((other) => other.name)
  throw new UserError(
    'unknown-design',
    `${number} has no design named "${name}". Choose from: ${names.join(', ')}.`,
  )
}

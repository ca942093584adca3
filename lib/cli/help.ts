// The parts of --help that Commander doesn't generate.

import { localizeCommands } from '../course/launcher.ts'
import type { CliCommand } from './options/definition.ts'

/** The commands that a learner needs first, each with a typical argument. */
const firstCommands: Record<string, string> = {
  start: '',
  list: '',
  show: '1.1',
  grade: '1.1',
  watch: '1.1',
  hint: '1.1',
  table: '1.3',
  fanout: '100',
  'lww-demo': '',
  compare: '',
  mistakes: '',
  interview: '',
}

/** The top-level help, which fits 80×24. It describes the first commands, and only names the others. */
export function formatOverview(commands: CliCommand[], wrap: (text: string) => string): string {
  const described = commands
    .filter(({ name }) => name in firstCommands)
    .map(({ name, summary }) => [`${name} ${firstCommands[name]}`, summary])
  const others = commands.map(({ name }) => name).filter((name) => !(name in firstCommands))
  return [
    'Learn gossip, broadcast and CRDTs by writing them.',
    '',
    formatExamples(Object.fromEntries(described)),
    wrap(`Also: ${others.join(', ')}`),
    '',
    wrap('grade, show and hint take a task (1.1) or a part (1), or use your current task.'),
    wrap('Every command has --help. The global options are --version and --no-color.'),
  ].join('\n')
}

export function formatExamples(examples: CliCommand['examples']): string {
  const width = Math.max(...Object.keys(examples).map((args) => args.length))
  const lines = Object.entries(examples).map(
    ([args, text]) => `  npx workbench ${args.padEnd(width)}  ${text}\n`,
  )
  return `Examples:\n${localizeCommands(lines.join(''))}`
}

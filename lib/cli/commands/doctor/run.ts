import { paintPlain } from '../../../render/format/paint.ts'
import { pluralize, wrapIndented } from '../../../render/format/text.ts'
import type { Invocation } from '../../options/definition.ts'
import type { CliContext } from '../../process/context.ts'
import { describeTerminalObstacles } from '../../process/terminal-obstacles.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { HealthStatus } from './health-checks.ts'
import {
  checkClone,
  checkCompiler,
  checkEditor,
  checkGo,
  checkInstallation,
  checkLink,
  checkSandbox,
  checkWorkspace,
} from './health-checks.ts'

const minTerminalSize = { columns: 40, rows: 12 }

/** What an extra needs: its files in dist/, and a check of its own. */
type ExtraRequirements = { files: string[]; check(): Promise<HealthStatus> }

export async function run({ context }: Invocation, extra?: ExtraRequirements): Promise<number> {
  const { paint, width, symbols } = context.style
  const labels = { ok: paint('good', 'ok    '), note: paint('warn', 'note  '), error: paint('bad', 'not ok') }
  let errors = 0
  const report = (status: HealthStatus | undefined) => {
    if (status === undefined) return
    if (status.kind === 'error') errors++
    for (const [index, line] of status.text.split('\n').entries()) {
      const prefix = index === 0 ? `${labels[status.kind]}  ` : ' '.repeat(8)
      // An indented line is a path or a command to copy.
      context.print(...(line.startsWith(' ') ? [prefix + line] : wrapIndented(prefix, line, width)))
    }
  }
  // bin/workbench.mjs has already rejected an unsupported Node.js.
  report({ kind: 'ok', text: `Node ${process.versions.node}` })
  report(checkInstallation(extra?.files))
  report(await checkSandbox(() => openSandbox(context), context.now))
  report(await extra?.check())
  report(checkWorkspace(context.cwd))
  for (const status of checkClone(context.cwd)) report(status)
  report(checkLink(context.cwd))
  report(checkGo(context.cwd))
  report(checkCompiler())
  report(checkEditor(context.env))
  report(checkTerminal(context))
  report(checkColor(context))
  report({
    kind: 'ok',
    text: `Glyphs: ${symbols.passed} ${symbols.failed} ${symbols.star} ${symbols.shades.join('')}`,
  })
  context.print('', errors === 0 ? 'No problems found.' : `${pluralize(errors, 'problem')} found.`)
  return errors === 0 ? 0 : 3
}

function checkTerminal({ interactive, terminalObstacles }: CliContext): HealthStatus {
  if (!interactive) {
    const reason = describeTerminalObstacles(terminalObstacles)
    return { kind: 'note', text: `\`npx workbench start\` only prints the task list here: ${reason}` }
  }
  const { columns, rows } = process.stdout
  const size = `The terminal has ${columns} columns and ${rows} rows.`
  if (columns >= minTerminalSize.columns && rows >= minTerminalSize.rows) return { kind: 'ok', text: size }
  return {
    kind: 'note',
    text: `${size} Make it at least ${minTerminalSize.columns} by ${minTerminalSize.rows}.`,
  }
}

function checkColor({ style, env }: CliContext): HealthStatus {
  if (style.paint !== paintPlain) return { kind: 'ok', text: 'Color is on.' }
  const reason = env.NO_COLOR || env.TERM === 'dumb' ? 'you disabled it' : "the output isn't a terminal"
  return { kind: 'ok', text: `Color is off because ${reason}.` }
}

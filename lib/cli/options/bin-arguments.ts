// Separates the workbench's own arguments from those of the program after --bin.

import type { Option } from 'commander'
import { formatBinOption } from '../../common/bin-option.ts'
import { quoteForShell } from '../../common/quote-for-shell.ts'
import { defaultLauncher } from '../../course/launcher.ts'

/** Turns the words after `--` into further values of --bin. Commander would take them for the command's own arguments. */
export function attachBinArguments(argv: string[]): string[] {
  const separator = argv.indexOf('--')
  const before = argv.slice(0, separator)
  if (separator === -1 || !before.some((word) => /^--bin(=|$)/.test(word))) return argv
  const after = argv.slice(separator + 1).map((word) => `--bin=${word}`)
  // In `--bin -- node --flag`, the program itself follows the separator.
  return [...(before.at(-1) === '--bin' && after.length > 0 ? before.slice(0, -1) : before), ...after]
}

/**
 * Rewrites the result of `attachBinArguments` so that --bin comes last, and gets every word after it that isn't one of
 * `options`, or gets `replacement`. Returns undefined if an unknown option precedes --bin, so that this wouldn't help.
 */
export function formatCorrectedCommand(
  argv: string[],
  options: readonly Option[],
  replacement?: string[],
): string | undefined {
  const own: string[] = []
  let program: string[] | undefined
  const rest = [...argv]
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, flag, attachedValue] = /^(--[^=]+|-.)(?:=?(.*))?$/s.exec(word) ?? []
    const option = flag && options.find(({ long, short }) => flag === long || flag === short)
    if (flag === '--bin') program = [...(program ?? []), ...(word === flag ? [] : [attachedValue ?? ''])]
    else if (option) own.push(word, ...(option.required && word === flag ? rest.splice(0, 1) : []))
    else if (program !== undefined) program.push(word)
    else if (flag !== undefined) return undefined
    else own.push(word)
  }
  const words = own.map((word) => quoteForShell(word))
  return program && [defaultLauncher, ...words, formatBinOption(replacement ?? program)].join(' ')
}

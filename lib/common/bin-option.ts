import { quoteForShell } from './quote-for-shell.ts'
import { UserError } from './user-error.ts'

/** The --bin option that starts a program with its arguments. It may contain `--`, so it must end the command. */
export function formatBinOption([program = '', ...args]: string[]): string {
  const words = [program, ...(args.some((arg) => arg.startsWith('-')) ? ['--'] : []), ...args]
  return `--bin ${words.map((word) => quoteForShell(word)).join(' ')}`
}

/** An error that other words after --bin would fix. The CLI follows its message with the corrected command. */
export class BinOptionError extends UserError {
  readonly correctedWords: string[]

  constructor(code: string, message: string, correctedWords: string[]) {
    super(code, message)
    this.correctedWords = correctedWords
  }
}

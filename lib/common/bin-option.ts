import { quoteForShell } from './quote-for-shell.ts'

/** The --bin option that starts a program with its arguments. It may contain `--`, so it must end the command. */
export function formatBinOption([program = '', ...args]: string[]): string {
  const words = [program, ...(args.some((arg) => arg.startsWith('-')) ? ['--'] : []), ...args]
  return `--bin ${words.map((word) => quoteForShell(word)).join(' ')}`
}

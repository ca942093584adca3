// The options that several commands accept. An option of a single command is in that command's command.ts.

import { languages } from '../../common/language.ts'
import { maxSeed } from '../../course/track/default-seed.ts'

/** 1,000 times the largest cluster that the formulas were tested with. */
export const maxNodes = 1_000_000_000

export const all = { flags: '--all', help: 'include everything' } as const
export const file = {
  flags: '--file <program>',
  help: "use this .ts, .js or .go file instead of the task's program",
} as const
export const json = { flags: '--json', help: 'print JSON' } as const
export const lang = {
  flags: '--lang <language>',
  aliases: ['--language'],
  help: "show this language instead of your program's",
  choices: languages,
} as const
export const logs = { flags: '--logs', help: "print your program's console output" } as const
export const loss = {
  flags: '--loss <p>',
  help: 'probability of dropping a message',
  decimal: { min: 0, max: 1 },
} as const
export const nodes = {
  flags: '--nodes <n>',
  help: 'number of nodes, including the source and crashed nodes',
} as const
export const reference = {
  flags: '--reference',
  aliases: ['--solution'],
  help: 'run the reference solution, without showing its source',
} as const
export const seconds = {
  flags: '--seconds <n>',
  help: 'search time limit',
  integer: { min: 1, max: 86_400 },
} as const
export const seed = {
  flags: '--seed <n>',
  help: 'random seed; the same seed gives the same runs',
  integer: { min: 0, max: maxSeed },
} as const
export const seeds = {
  flags: '--seeds <n>',
  help: 'number of seeds per program',
  integer: { min: 1, max: 100_000 },
} as const
export const task = { flags: '--task <task>', help: 'limit to one task or part' } as const
export const trials = {
  flags: '--trials <n>',
  help: 'number of simulated runs',
  integer: { min: 1, max: 10_000_000 },
} as const
export const verbose = {
  flags: '--verbose',
  help: 'show details of every check, plus metrics and a diagram',
} as const

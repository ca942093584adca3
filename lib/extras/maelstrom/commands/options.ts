// The options that `test` and `grade` share.

export const bin = {
  flags: '--bin [command...]',
  help: 'a program in any language, with its arguments (put flags after --); programs that run in real time are not sandboxed',
} as const
export const real = {
  flags: '--real',
  help: 'run a Go or JavaScript program in real time, without the sandbox',
} as const
export const race = {
  flags: '--race',
  help: "also run Go source as real processes with Go's race detector, without the sandbox",
} as const

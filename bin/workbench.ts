#!/usr/bin/env node
// chalk and Ink read only FORCE_COLOR, when a command first imports them. Child processes read NO_COLOR.
const { env } = process
const argv = process.argv.slice(2)
if (env.NO_COLOR || env.TERM === 'dumb' || argv.includes('--no-color')) {
  env.NO_COLOR = '1'
  env.FORCE_COLOR = '0'
}

const { main } = await import('../lib/cli/main.ts')
process.exitCode = await main(argv, import.meta.filename)

export {}

#!/usr/bin/env node
// chalk and Ink read only FORCE_COLOR, when a command first imports them. Child processes read NO_COLOR.
const { env } = process
const argv = process.argv.slice(2)
if (env.NO_COLOR || env.TERM === 'dumb' || argv.includes('--no-color')) {
  env.NO_COLOR = '1'
  env.FORCE_COLOR = '0'
}

// Bun and Deno imitate Node.js, but lack the permission flags and vm contexts that the sandbox relies on.
const otherRuntime = ['Bun', 'Deno'].find((name) => name.toLowerCase() in process.versions)
if (otherRuntime === undefined) {
  const { main } = await import('../lib/cli/main.ts')
  process.exitCode = await main(argv, import.meta.filename)
} else {
  const message = `Gossip Workbench requires Node.js 20.19 or later, but was started with ${otherRuntime}. Install Node.js from https://nodejs.org, then run \`npx workbench\`.`
  process.stderr.write(`${message}\n`)
  process.exitCode = 2
}

export {}

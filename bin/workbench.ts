#!/usr/bin/env node
// Bun and Deno imitate Node.js, but lack the permission flags and vm contexts that the sandbox relies on.
const otherRuntime = ['Bun', 'Deno'].find((name) => name.toLowerCase() in process.versions)
if (otherRuntime === undefined) {
  process.exitCode = await start(process.argv.slice(2), process.env)
} else {
  process.stderr.write(
    `Gossip Workbench requires Node.js 20.19 or later, but was started with ${otherRuntime}.\n` +
      'Install Node.js from https://nodejs.org, then start the workbench with it.\n',
  )
  process.exitCode = 2
}

async function start(argv: string[], env: NodeJS.ProcessEnv): Promise<number> {
  // chalk and Ink read only FORCE_COLOR, when a command first imports them. Child processes read NO_COLOR.
  if (env.NO_COLOR || env.TERM === 'dumb' || argv.includes('--no-color')) {
    env.NO_COLOR = '1'
    env.FORCE_COLOR = '0'
  }
  const { main } = await import('../lib/cli/main.ts')
  return main(argv, import.meta.filename)
}

export {}

// Entry point of the child process that ConfinedBuilder starts.

import { bundleProgram } from '../bundle.ts'
import type { BuildReply, BuildRequest } from './builder.ts'
import { submissionLimits } from './files.ts'
import { buildConfinedGo } from './go.ts'
import { confineImports } from './imports.ts'

async function build({ file, root }: BuildRequest): Promise<BuildReply> {
  if (file.endsWith('.go')) {
    return buildConfinedGo(file, root).then(
      (bundled) => ({ kind: 'finished', bundled, inputs: [] }),
      (error: Error) => ({
        kind: 'toolchain-failed',
        message: `The Go toolchain failed: ${summarize(error)}`,
      }),
    )
  }
  const inputs = new Set<string>()
  const bundled = await bundleProgram(
    file,
    confineImports(file, root, (input) => inputs.add(input)),
  )
  if (bundled.kind === 'built' && bundled.bundle.code.length > 4 * submissionLimits.fileBytes)
    return { kind: 'over-limit' }
  return { kind: 'finished', bundled, inputs: [...inputs].sort() }
}

/** The result goes on the learner's page, and a proxy's URL may hold the teacher's credentials. */
function summarize({ message }: Error): string {
  return message
    .trim()
    .split('\n')
    .slice(-1)
    .join()
    .replace(/\w+:\/\/[^\s"]+/g, '<URL>')
}

// If esbuild crashes, the unhandled rejection ends this process, and the parent starts a new one.
process.on('message', async (request: BuildRequest) => process.send?.(await build(request)))
process.send?.('ready')

import type { HealthStatus } from '../../../../cli/commands/doctor/health-checks.ts'
import { run as runCoreCommand } from '../../../../cli/commands/doctor/run.ts'
import type { Invocation } from '../../../../cli/options/definition.ts'
import { detectIsolation } from '../../isolation/bubblewrap.ts'

export function run(invocation: Invocation): Promise<number> {
  return runCoreCommand(invocation, {
    files: ['class-worker.js'],
    check: () => checkIsolation(invocation.context.env),
  })
}

async function checkIsolation(env: NodeJS.ProcessEnv): Promise<HealthStatus> {
  const isolation = await detectIsolation(env)
  return isolation.kind === 'bubblewrap'
    ? { kind: 'ok', text: '`class` isolates submissions with bubblewrap.' }
    : {
        kind: 'note',
        text: `\`class\` can't isolate submissions, so it grades only with --no-require-isolation. ${isolation.reason}`,
      }
}

import { join } from 'node:path'
import { formatTime, startupTime } from '../../../common/format.ts'
import { isGoFile } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import { defaultInspectorPort } from '../../../course/workspace/templates.ts'
import { inspectRun } from '../../../runtime/inspector/inspect-run.ts'
import { bundleProgram } from '../../../runtime/kinds/bundle.ts'
import type { RunnerCall } from '../../../runtime/sandbox/ipc.ts'
import { getFirstStartMs } from '../../../simulator/trace/start-times.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { ReplayInvocation } from './command.ts'

/** Replays a run in the sandbox, then again under a debugger. The debugger can't affect the returned result. */
export async function inspectReplay<Result extends { featuredRun?: Trace | undefined }>(
  run: { id: string; file: string; rerun(): Promise<Result> },
  { options, context }: ReplayInvocation,
): Promise<Result> {
  const { node, at = startupTime, port = defaultInspectorPort } = options
  const fromMs = parseStartTime(at)
  if (isGoFile(run.file))
    throw new UserError(
      'not-inspectable',
      '--inspect supports only TypeScript and JavaScript. To debug a Go program, log to stderr and replay the run with --logs instead.',
    )
  const result = await run.rerun()
  const trace = result.featuredRun
  const bundled = await bundleProgram(run.file)
  if (trace === undefined || bundled.kind === 'build-error' || bundled.bundle.kind === 'go') return result
  const { nodes } = trace.plan
  if (node !== undefined && !nodes.includes(node))
    throw new UserError('unknown-node', `${run.id} has no node "${node}". It has ${nodes.join(', ')}.`)

  const outcome = await inspectRun(trace, {
    distFolder: join(findPackageRoot(), 'dist'),
    bundle: bundled.bundle,
    node,
    // That includes `--at 0ms`, because --json reports startup as 0.
    fromMs: fromMs < 0 ? getFirstStartMs(trace.plan) : fromMs,
    port,
    onExit: context.onExit,
    onProgress: (message) =>
      context.notify(
        message.kind === 'waiting' ? formatInstructions(message.url, message.call) : 'Debugger attached.\n',
      ),
  })
  switch (outcome.kind) {
    case 'finished':
      return result
    case 'port-unavailable':
      throw new UserError(
        'port-unavailable',
        `Can't listen on port ${port}: it's in use or reserved. Stop the other debugging session, or choose a port with --port.`,
      )
    case 'no-such-call': {
      const subject = node === undefined ? 'No node runs any' : `${node} runs no`
      const lastEventTime = formatTime(trace.events.at(-1)?.at ?? 0)
      throw new UserError(
        'no-such-step',
        `${subject} code from ${at} on. The run's last event is at ${lastEventTime}. ` +
          'Choose an earlier --at or another --node.',
      )
    }
  }
}

/** Reports round their times, so this returns the earliest time that a report could print as `text`. */
function parseStartTime(text: string): number {
  if (text === startupTime) return -Infinity
  const [, number, decimals = '', unit] = /^(\d+(?:\.(\d+))?) ?(ms|s)$/.exec(text) ?? []
  if (number === undefined)
    throw new UserError('invalid-time', `--at expects a time such as 4.5s or 300ms, but got "${text}".`)
  if (unit === 'ms') return Number(number) - 0.05
  return Number(number) * 1000 - (decimals.length > 2 ? 0.5 : 5)
}

function formatInstructions(url: string, { node, during, at }: RunnerCall): string {
  const { port } = new URL(url)
  const [vsCodeSetup, chromeSetup] =
    Number(port) === defaultInspectorPort
      ? ['open your workspace folder', '']
      : [`set the port in .vscode/launch.json to ${port}`, `, add 127.0.0.1:${port} under Configure,`]
  return `Waiting for a debugger at ${url}
Next step: ${node} at ${formatTime(at)} (${during})

  VS Code  ${vsCodeSetup} and press F5
  Chrome   open chrome://inspect${chromeSetup} and click "inspect"

This mode isn't sandboxed. Press Ctrl-C to quit.`
}

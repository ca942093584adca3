import type { CliContext } from '../../../cli/process/context.ts'
import { Reaper } from '../../../runtime/sandbox/reaper.ts'
import { RealTimeRunner } from '../processes/real-time-runner.ts'
import type { SpawnCommand } from '../processes/subprocess.ts'

/** Runs a program without the sandbox. Its process groups die with the workbench; a child that leaves its group survives. */
export function openProcesses(
  command: SpawnCommand,
  { now, onExit }: Pick<CliContext, 'now' | 'onExit'>,
): RealTimeRunner {
  const reaper = new Reaper(process.platform)
  const processes = new RealTimeRunner(command, {
    now,
    date: Date.now,
    onSpawn: (group) => reaper.watch(group),
    onExit: (group) => reaper.unwatch(group),
  })
  onExit(() => {
    processes.close()
    reaper.close()
  })
  return processes
}

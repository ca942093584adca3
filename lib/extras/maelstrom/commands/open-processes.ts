import type { CliContext } from '../../../cli/process/context.ts'
import { killGroupsSync } from '../../../runtime/process/process-group.ts'
import { Reaper } from '../../../runtime/sandbox/reaper.ts'
import { RealTimeRunner } from '../processes/real-time-runner.ts'
import type { SpawnCommand } from '../processes/subprocess.ts'

/** Runs a program without the sandbox. Its process groups die with the workbench; a child that leaves its group survives. */
export function openProcesses(
  command: SpawnCommand,
  { now, onExit }: Pick<CliContext, 'now' | 'onExit'>,
): RealTimeRunner {
  const reaper = new Reaper(process.platform)
  const groups = new Set<number | undefined>()
  let isClosed = false
  onExit(() => {
    isClosed = true
    killGroupsSync(groups)
    reaper.close()
  })
  return new RealTimeRunner(command, {
    now,
    date: Date.now,
    onSpawn(group) {
      reaper.watch(group)
      groups.add(group)
      if (isClosed) killGroupsSync([group])
    },
    onExit(group) {
      reaper.unwatch(group)
      groups.delete(group)
    },
  })
}

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { hostname, userInfo } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout } from 'node:timers/promises'

/**
 * A real Slurm with one node and two CPUs, whose state and logs are in `folder`. It has no authentication, so any local
 * user can run jobs as you: use it only on a disposable machine.
 */
export class LocalCluster {
  readonly #options
  readonly #daemons

  /** Jobs find their commands in `<folder>/bin` first. */
  constructor(folder: string) {
    const config = join(folder, 'slurm.conf')
    for (const name of ['state', 'spool']) mkdirSync(join(folder, name))
    writeFileSync(config, renderConfig(folder))
    const env = {
      ...process.env,
      SLURM_CONF: config,
      PATH: join(folder, 'bin') + delimiter + process.env.PATH,
    }
    this.#options = { cwd: folder, env }
    this.#daemons = ['slurmctld', 'slurmd'].map((name) => {
      const child = spawn(name, ['-D'], { ...this.#options, stdio: 'ignore' })
      return { child, exited: once(child, 'exit') }
    })
  }

  /** Returns the command's output. Throws if it fails. */
  run(command: string, ...args: string[]): string {
    return execFileSync(command, args, { ...this.#options, encoding: 'utf8' }).trim()
  }

  isQueueEmpty(): boolean {
    return this.run('squeue', '--noheader') === ''
  }

  async stop(): Promise<void> {
    try {
      this.run('scancel', '--partition=grading')
      await waitUntil('the jobs have stopped', 60, () => this.isQueueEmpty())
    } finally {
      for (const { child } of this.#daemons) child.kill()
      await Promise.all(this.#daemons.map(({ exited }) => exited))
    }
  }
}

export async function waitUntil(description: string, seconds: number, isDone: () => boolean): Promise<void> {
  const deadline = Date.now() + seconds * 1000
  while (!isDone()) {
    if (Date.now() > deadline)
      throw new Error(`Timed out after ${seconds} s of waiting until ${description}.`)
    await setTimeout(250)
  }
}

function renderConfig(folder: string): string {
  const [host] = hostname().split('.')
  const { username } = userInfo()
  return `ClusterName=workbench
SlurmctldHost=${host}(127.0.0.1)
SlurmctldPort=16817
SlurmdPort=16818
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
AuthType=auth/none
CredType=cred/none
# A requeued job waits until its credential has expired.
AuthInfo=cred_expire=10
SlurmUser=${username}
SlurmdUser=${username}
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
MpiDefault=none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
MinJobAge=7200
StateSaveLocation=${folder}/state
SlurmdSpoolDir=${folder}/spool
SlurmctldPidFile=${folder}/slurmctld.pid
SlurmdPidFile=${folder}/slurmd.pid
SlurmctldLogFile=${folder}/slurmctld.log
SlurmdLogFile=${folder}/slurmd.log
NodeName=${host} NodeAddr=127.0.0.1 CPUs=2 RealMemory=8192
PartitionName=grading Nodes=ALL Default=YES State=UP
`
}

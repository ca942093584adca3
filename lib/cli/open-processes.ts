import { accessSync, constants, existsSync, statSync } from 'node:fs'
import { basename, delimiter, resolve } from 'node:path'
import { RealTimeRunner } from '../runtime/process/real-time-runner.ts'
import type { SpawnCommand } from '../runtime/process/subprocess.ts'
import { Reaper } from '../runtime/sandbox/reaper.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { CliContext, Environment } from './context.ts'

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

/** Throws a UserError where there is no program to run. */
export function resolveCommand(
  [name = '', ...args]: string[],
  { cwd, env }: Pick<CliContext, 'cwd' | 'env'>,
): SpawnCommand {
  const program = /[\\/]/.test(name) ? resolve(cwd, name) : onPath(name, env)
  if (program === undefined)
    throw new UserError('no-program', existsSync(resolve(cwd, name)) ? notOnPath(name) : notFound(name))
  if (!existsSync(program)) throw new UserError('no-file', noFile(program))
  if (!isExecutable(program)) throw new UserError('not-executable', notExecutable(program, name))
  return { program, args, cwd }
}

function onPath(name: string, { PATH = '' }: Environment): string | undefined {
  const places = PATH.split(delimiter).filter((folder) => folder !== '')
  return places.map((folder) => resolve(folder, name)).find((file) => existsSync(file) && isExecutable(file))
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return statSync(file).isFile()
  } catch {
    return false
  }
}

const notFound = (name: string) =>
  `There is no program "${name}" on this machine, or it is not on your PATH.${name.includes(' ') ? ' Write its arguments outside the quotes.' : ''}`
const notOnPath = (name: string) =>
  `"${name}" is looked for on your PATH. To name a file in this folder, write ./${name}.`
const noFile = (file: string) => `There is no file ${file}.`
const notExecutable = (file: string, name: string) =>
  `${basename(file)} is no program that the system can run. Make it one with \`chmod +x ${name}\`, or name what runs it first, as in \`--bin python3 ${name}\`.`

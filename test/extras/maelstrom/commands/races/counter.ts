// Versions of one Go node, and what the tests of the race check need to run it.

import { readFileSync } from 'node:fs'
import { hasGoToolchain } from '../../../../../lib/runtime/build/go-command.ts'
import { findExecutable } from '../../../../../lib/runtime/process/find-executable.ts'
import { readProgram } from '../../../../support/program-files.ts'

export const correct = readProgram('stdio/counter.go')
export const racy = correct.replace(/^\tmu\.\w+\(\) \/\/.*/gm, '')
export const exitsAsRealProcess = correct
  .replace('"os"', '"os"\n\t"runtime"')
  .replace('func main() {', 'func main() {\n\tif runtime.GOOS != "js" {\n\t\tos.Exit(7)\n\t}')

export const hasDetector = (await hasGoToolchain()) && findExecutable('gcc', process.env) !== undefined

export const listNodes = (pids: number[]) =>
  pids.filter((pid) => /^[^\0]*gossip-workbench-\w+\/node\0$/.test(readCommandLine(pid)))

export function readCommandLine(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8')
  } catch {
    return ''
  }
}

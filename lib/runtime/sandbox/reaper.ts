import { type ChildProcess, spawn } from 'node:child_process'

/** Tracks PIDs from "+ pid" and "- pid" lines on stdin, and kills the remaining ones at EOF. */
const script = `
pids=' '
while read -r change pid; do
  case $change in
    +) pids="$pids$pid " ;;
    -) pids="\${pids%%" $pid "*} \${pids#*" $pid "}" ;;
  esac
done
kill -9 $pids 2>/dev/null`

/**
 * A helper process that kills orphaned runners if the workbench dies. A runner in an infinite loop would otherwise spin
 * forever. Does nothing on Windows, which has no /bin/sh.
 */
export class Reaper {
  readonly #child: ChildProcess | undefined

  constructor(platform: NodeJS.Platform) {
    if (platform === 'win32') return
    this.#child = spawn('/bin/sh', ['-c', script], { stdio: ['pipe', 'ignore', 'ignore'], detached: true })
    // The reaper is optional, so ignore a missing shell.
    this.#child.on('error', () => {})
    this.#child.stdin?.on('error', () => {})
    this.#child.unref()
  }

  watch(pid: number | undefined): void {
    if (pid !== undefined) this.#child?.stdin?.write(`+ ${pid}\n`)
  }

  /** Call this when a process exits, because the OS may reuse its PID. */
  unwatch(pid: number | undefined): void {
    if (pid !== undefined) this.#child?.stdin?.write(`- ${pid}\n`)
  }

  /** The caller must kill the watched processes first. */
  close(): void {
    this.#child?.kill('SIGKILL')
  }
}

// Go prints a data race to stderr and keeps running. The format is documented at https://go.dev/doc/articles/race_detector.

import { readFileSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import type { RacingAccess } from '../../../simulator/trace/event.ts'

type Frame = { name: string; file: string; line: number }
type Stack = { kind: RacingAccess['kind']; frames: Frame[] }

/** Other goroutines may log in the middle of a report, even within a line, so these match as little as possible. */
const reportStart = /WARNING: DATA RACE/
const accessHeader = /(?:Previous )?(?:atomic )?(read|write) at 0x[\da-f]+ by /i
const accessesEnd = /^Goroutine \d+ \(|^={18}$/
/** The runtime notices some races on a map without the detector, and crashes with only one goroutine's stack. */
const mapCrash = /fatal error: concurrent map (writes|read|iteration)/

/** A frame has two lines: the function, and then its location. A report indents them with spaces, and a crash with a tab. */
const reportFrame = { name: /^ {2}(\S.*)\(\)$/, location: /^ {6}(.+):(\d+)(?: \+0x[\da-f]+)?$/ }
const crashFrame = { name: /^(\S+)\(.*\)$/, location: /^\t(.+):(\d+)(?: |$)/ }

const maxFrames = 100

/** Finds the first data race in the stderr of one Go process. */
export class RaceReportParser {
  /** Undefined until a report starts. */
  #reported: Stack[] | undefined
  #crashed: Stack | undefined
  #isCrashComplete = false
  readonly #readReportFrame = createFrameReader(reportFrame)
  readonly #readCrashFrame = createFrameReader(crashFrame)

  /** Returns the two conflicting accesses when a report is complete. */
  add(line: string): RacingAccess[] | undefined {
    this.#addToCrash(line)
    if (reportStart.test(line)) this.#reported = []
    const stacks = this.#reported
    if (stacks === undefined) return undefined
    const [, kind] = accessHeader.exec(line) ?? []
    if (kind !== undefined) stacks.push({ kind: kind.toLowerCase() as Stack['kind'], frames: [] })
    this.#readReportFrame(line, stacks.at(-1))
    if (!accessesEnd.test(line)) return undefined
    this.#reported = undefined
    return toAccesses(stacks)
  }

  /** Call it when the process has exited. Returns what's known about a race that crashed it. */
  finish(): RacingAccess[] | undefined {
    return toAccesses(this.#reported ?? []) ?? toAccesses(this.#crashed ? [this.#crashed] : [])
  }

  #addToCrash(line: string): void {
    const [, operation] = mapCrash.exec(line) ?? []
    if (operation) this.#crashed ??= { kind: operation === 'writes' ? 'write' : 'read', frames: [] }
    if (this.#crashed === undefined || this.#isCrashComplete) return
    this.#readCrashFrame(line, this.#crashed)
    this.#isCrashComplete = this.#crashed.frames.length > 0 && /^(created by|goroutine) /.test(line)
  }
}

function createFrameReader(format: typeof reportFrame) {
  let name: string | undefined
  return (text: string, stack: Stack | undefined): void => {
    const [, file, line] = format.location.exec(text) ?? []
    if (name !== undefined && file !== undefined && stack && stack.frames.length < maxFrames)
      // Type arguments may contain spaces, dots and slashes.
      stack.frames.push({ name: name.replace(/\[.*\]/, ''), file, line: Number(line) })
    name = file === undefined ? (format.name.exec(text)?.[1] ?? name) : undefined
  }
}

/** Each access is located at the innermost frame that the node's author wrote, if it has one. */
function toAccesses(stacks: Stack[]): RacingAccess[] | undefined {
  const accesses = stacks.flatMap(({ kind, frames }): RacingAccess[] => {
    const visible = frames.filter((frame) => !isRuntime(frame))
    const index = Math.max(0, visible.findIndex(isAuthored))
    const callee = visible[index - 1]
    const frame = visible[index]
    if (frame === undefined) return []
    const access = { kind, file: frame.file, line: frame.line }
    if (omitsReader(frames) && (!isAuthored(frame) || /\.gowrap\d+$/.test(frame.name))) return []
    if (!isAuthored(frame)) return [{ ...access, libraryFunction: getShortName(frame) }]
    return [{ ...access, ...(callee && { callee: getShortName(callee) }) }]
  })
  return accesses.length > 0 ? accesses : undefined
}

/**
 * In a report on a plain `m[key]`, Go leaves out the function that contains it. If that was a handler, only the library's
 * frames remain. If a `go` statement started it, only that line remains. Neither made the access.
 */
const omitsReader = (frames: Frame[]): boolean => frames[1]?.name.startsWith('runtime.mapaccess1') === true

/** The compiler inserts these calls, as for a map access, so the author wouldn't recognize them. */
const isRuntime = ({ name, file }: Frame) => /^(runtime|internal)[./]/.test(name) || !file.endsWith('.go')

function isAuthored({ name, file }: Frame): boolean {
  if (name.startsWith('main.')) return true
  if (/@v\d|\/vendor\//.test(file)) return false
  // A standard package has no dot in its path, and is in GOROOT/src. A few are implemented by the runtime.
  const [, path] = /^([\w/]+)\.[^/]*$/.exec(name) ?? []
  return path === undefined || !new RegExp(`(^|/src/)(${path}|runtime|internal)/`).test(file)
}

/** "github.com/jepsen-io/maelstrom/demo/go.(*Node).Reply" becomes "Node.Reply". */
function getShortName({ name }: Frame): string {
  const parts = name.replace(/^.*\//, '').replace(/[()*]/g, '').split('.')
  return parts.slice(-2).join('.')
}

/** Adds the access's source line, unless the file is gone or has changed since `program` was built. */
export function addSourceLine(access: RacingAccess, program: string): RacingAccess {
  try {
    const source = statSync(access.file)
    // `go run` has just built the program.
    const isCurrent = basename(program, '.exe') === 'go' || source.mtimeMs <= statSync(program).mtimeMs
    const code =
      source.isFile() && isCurrent && readFileSync(access.file, 'utf8').split('\n')[access.line - 1]
    return code ? { ...access, code: code.trim() } : access
  } catch {
    return access
  }
}

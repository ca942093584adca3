import type { Message } from '../../simulator/protocol/message.ts'
import { type GoEndHost, goSitesPerFile, type ProbeControl, type ProbeHost } from '../program/probe-api.ts'

/** What a probe reads of its machine. */
export type ProbedMachine = {
  /** The words that ../build/go-markers.ts writes. Empty until the program has said where they are. */
  readonly marks: Uint32Array
  listGoroutines(): string
}

/** What a machine and its node tell their probe. */
export type GoProbe = {
  attach(machine: ProbedMachine): void
  /** The frames of the next write to stdout, innermost first. */
  addCaller(file: string, line: number): void
  endWrite(): void
  /** The next line of input. It's undefined if the program hasn't read the one before. */
  beginInput(line: string | undefined): void
  /** The program has read some input. Goroutines are numbered in the order that they start. */
  readInput(nextGoroutine: number): void
}

/** Records one incarnation of a Go node. It only reads the program's memory, so the run stays the same. `files` has one path to a line. */
export function createGoProbe(host: ProbeHost, files: string): ProbeControl<GoProbe> {
  const stackPaths = files.split('\n')
  let machine: ProbedMachine | undefined
  let before = new Uint32Array()
  let callCount = 0
  let sendSite = -1
  let input: string | undefined
  const inputs: { nextGoroutine: number; line: string | undefined }[] = []
  const reads = new Map<string, { callCount: number; lines: [number, number][] }>()

  /** Each word that has changed since the last time, with its count or, for an entry, its rank among the entries. */
  function takeChanges(): [site: number, count: number][] {
    const marks = machine?.marks ?? before
    const changes: [number, number][] = []
    for (let word = 1; word < marks.length; word++) {
      const value = marks[word] as number
      if (value === (before[word] ?? 0)) continue
      const isEntry = value >= 2 ** 31
      changes.push([word, (isEntry ? (before[0] ?? 0) - value : value - (before[word] ?? 0)) >>> 0])
    }
    if (changes.length > 0) before = marks.slice()
    return changes
  }

  function takeRead(): void {
    const lines = takeChanges()
    if (lines.length > 0) reads.set(lines.map(([site]) => site).join(), { callCount, lines })
  }

  return {
    probe: {
      attach(attached) {
        machine = attached
      },
      addCaller(file, line) {
        const index = sendSite === -1 ? stackPaths.indexOf(file) : -1
        if (index !== -1) sendSite = index * goSitesPerFile + line
      },
      endWrite() {
        sendSite = -1
      },
      beginInput(line) {
        input = line
      },
      readInput(nextGoroutine) {
        inputs.push({ nextGoroutine, line: input })
      },
    },
    beginCall: takeRead,
    endCall() {
      callCount++
      for (const [site, count] of takeChanges()) host.onLine(site, count)
      return 0
    },
    hasRun: () => machine?.marks.some((word, index) => word !== (before[index] ?? 0)) ?? false,
    findMessageSite: () => sendSite,
    getLastSite: () => -1,
    takeTimerSite: () => -1,
    reportEnd(end: GoEndHost) {
      takeRead()
      for (const read of reads.values())
        for (const [site, count] of read.lines) end.onReadLine(read.callCount, site, count)
      const stacks = machine?.listGoroutines() ?? ''
      end.onStacks(stacks)
      for (const [, id] of stacks.matchAll(/^goroutine (\d+)/gm)) {
        const line = inputs.findLast(({ nextGoroutine }) => nextGoroutine <= Number(id))?.line
        if (line === undefined) continue
        const { src, body } = JSON.parse(line) as Message
        end.onHandler(Number(id), `${body.type}`, src, body.msg_id ?? -1)
      }
    },
  }
}

import type { Bundle } from '../program/bundle.ts'
import type { PreparedRecording, RecordingOptions } from '../program/probe-api.ts'
import type { SourceLocation } from '../program/source-location.ts'

/** Everything outside the runner that differs between the kinds of bundle. */
export type ProgramKind<Built extends Bundle = Bundle> = {
  execution: ExecutionTraits
  /** What `hashBundle` hashes. */
  identify(bundle: Built): string
  /** Unlike `identify`, this covers comments and formatting, which move the lines that a report cites. */
  identifyBuild(bundle: Built): string
  /** The text of each file that was built, by its path from the program's folder. */
  listSources(bundle: Built): Map<string, string>
  /** The frames of a stack trace that are in the learner's files, innermost first. */
  locateFrames(stack: string, bundle: Built): SourceLocation[]
  /** How a trace names one of those files. */
  nameFile(file: string, bundle: Built): string
  /** Returns undefined if the program's code can't be recorded. */
  prepareRecording(bundle: Built, options: RecordingOptions): Promise<PreparedRecording | undefined>
}

export type ExecutionTraits = {
  /** Whether the program is a Maelstrom node, which uses stdin and stdout instead of the node API. */
  usesStdio: boolean
  /** Roughly how many times longer than usual the simulator takes for each event. */
  slowdown: number
  /** Set if a storm would take minutes to reach a plan's caps. */
  stopsRunawaysEarly?: true
  /** Set if a generated scenario gets only one run of each shape. */
  skipsRepeatedShapes?: true
  /** Set if a recording ends by listing the waiting goroutines, so that it must end at the moment of interest. */
  hasGoroutines?: true
  /** Set if the runs at a task's limits would take too long. */
  skipsLimitRuns?: true
}

// The published types of `gossip-workbench/testing`. main.ts implements the functions.

import type { TraceEvent } from '../simulator/trace/event.ts'

export type { TraceEvent }

/**
 * Builds a program and starts a simulated cluster of it in the sandbox. There is nothing to clean up.
 *
 * ```ts
 * const cluster = await createCluster({ file: 'broadcast.ts', nodes: 3 })
 * await cluster.partition(['n1'], ['n2', 'n3'])
 * await cluster.request('n1', { type: 'broadcast', message: 7 })
 * await cluster.heal()
 * await cluster.advance(5000)
 * const { messages } = await cluster.request('n3', { type: 'read' })
 * ```
 *
 * Rejects if the program doesn't build or fails during startup.
 */
export declare function createCluster(options: ClusterOptions): Promise<Cluster>

/**
 * Grades a program like `workbench grade`, without recording progress. A program that fails a check, throws or
 * doesn't build resolves with `passed: false`. Rejects if the task or the file doesn't exist.
 *
 * ```ts
 * const { passed, report } = await grade({ task: '1.5', file: 'broadcast.ts' })
 * expect(passed, report).toBe(true)
 * ```
 */
export declare function grade(options: TaskGradeOptions): Promise<TaskGrade>

/** A path relative to the working directory, or a file URL such as `new URL('./node.ts', import.meta.url)`. */
export type ProgramPath = string | { readonly href: string }

export interface ClusterOptions {
  file: ProgramPath
  /**
   * Starts the cluster that `workbench play` starts for this task, such as `'1.5'`, but with the latency that it's graded
   * on. The task supplies the defaults for `nodes`, `topology` and `latencyMs`, and enables `replicas` and steady traffic.
   */
  task?: string
  /** Runs a plan file that the playground saved, and continues from its end. Allows no other option but `file`. */
  plan?: ProgramPath
  /**
   * The number of nodes, from 1 to 10,000. Their IDs are `n1`, `n2`, and so on. Default: 3.
   *
   * The limit is 1,000 with a `'mesh'` topology, 200 for a program that uses stdin and stdout or modifies `globalThis`
   * or a built-in, and 100 for a Go program.
   */
  nodes?: number
  /** The same program, seed and calls always produce the same trace. Default: 1. */
  seed?: number
  /**
   * The neighbors that each node receives in a `topology` request when it starts: a shape, a map from each node to
   * its neighbors, or `false` to send no request. Nodes can still send to any node. Default: `'mesh'`.
   */
  topology?: 'mesh' | 'line' | 'ring' | 'star' | { readonly [node: string]: readonly string[] } | false
  /** The delay of each message between nodes. A range also reorders messages. Default: 10. */
  latencyMs?: LatencyMs
  /**
   * Each node's timers start at a seeded time, up to this long before time 0, so they're out of phase as in a real cluster.
   * With 0, they all start at time 0, and tick in lockstep. At most 60,000. Default: 1,000.
   */
  startSpreadMs?: number
  /** The probability that a message between nodes arrives twice. Default: 0. */
  duplicate?: number
  /** The initial offset of each node's wall clock, such as `{ n2: -500 }`. */
  clockSkewMs?: { readonly [node: string]: number }
}

/** A constant, a uniform range, or the mean of an exponential distribution. */
export type LatencyMs = number | { min: number; max: number } | { mean: number }

/**
 * A simulated cluster. Time passes only during calls. Calls take effect in order, and each takes at least 1 ms of
 * simulated time. A call rejects if the program throws, loops forever or exceeds a resource limit.
 */
export interface Cluster {
  /** The node IDs, `n1` first. */
  readonly nodes: readonly string[]
  /** The simulated milliseconds since startup ended. */
  readonly now: number
  /**
   * Every event so far, such as sends, deliveries, drops and log lines. Still readable after the program fails.
   * The events of startup come first, in order, and all have `at: 0`.
   *
   * It keeps only the first 1,000 log lines, or 100,000 with `task`, `plan` or more than 200 nodes. Stdin/stdout nodes
   * always split 1,000 lines evenly. Reading a trace that has reached its limit prints a warning.
   */
  readonly trace: readonly TraceEvent[]
  /**
   * The state of each live node, as the grader observes it: the values of a set, or a label for each entry of a store.
   * Equal states are equal arrays. Throws if the cluster has no task with replicated state, or can't read a node's state.
   */
  readonly replicas: { readonly [node: string]: readonly (number | string)[] }

  /** Runs the cluster for `ms` simulated milliseconds, optionally sending the task's main request to random nodes. */
  advance(ms: number, traffic?: { requestsPerSecond: number }): Promise<void>

  /**
   * Sends a request from a new client, runs the cluster until the node replies, and resolves with the reply. Partitions
   * and loss don't affect clients. Like `node.rpc`, it rejects with an error that has a `code`: the code of an error
   * reply, or 0 if no reply arrives within `timeoutMs` (default: 5,000).
   */
  request(node: string, body: ClientBody, options?: { timeoutMs?: number }): Promise<ClientBody>
  /**
   * Sends a request without waiting for the reply, so that it can overlap with other requests and faults. If the task's
   * clients read a key's context before they write, so does this.
   */
  send(node: string, body: ClientBody): Promise<void>

  /** Drops messages between two groups, including messages in flight. `right` defaults to all other nodes. */
  partition(left: readonly string[], right?: readonly string[], options?: { name?: string }): Promise<void>
  /** Drops messages in one direction only. `to` defaults to all other nodes. */
  partitionOneWay(from: readonly string[], to?: readonly string[], options?: { name?: string }): Promise<void>
  /** Ends the partition with this name, or all partitions. */
  heal(name?: string): Promise<void>
  /** Drops each message between nodes with this probability, until the next call to `setLoss`. */
  setLoss(probability: number): Promise<void>
  /** Changes the delay of messages between nodes, except those already in flight. */
  setLatency(latencyMs: LatencyMs): Promise<void>
  /** Drops a message if it's in flight. `'n1>n2#3'` is the third message from n1 to n2. */
  dropMessage(message: string): Promise<void>
  /** Delivers a message twice if it's in flight. */
  duplicateMessage(message: string): Promise<void>

  /** Stops a node. It loses its state, and messages to it are dropped. */
  crash(node: string): Promise<void>
  /** Starts a node again with empty state. Crashes it first if it's up. */
  restart(node: string): Promise<void>
  /** Freezes a node, like a long garbage collection pause. Its messages and timers wait until `resume`. */
  pause(node: string): Promise<void>
  resume(node: string): Promise<void>
  /** Moves a node's wall clock forward, or backward if `ms` is negative. Timers are unaffected. */
  stepClock(node: string, ms: number): Promise<void>
}

/** The body of a request or a reply. It must be JSON. */
export interface ClientBody {
  type: string
  // biome-ignore lint/suspicious/noExplicitAny: body fields depend on the task
  [field: string]: any
}

export interface TaskGradeOptions {
  /** The task's number or name, such as `'1.5'` or `'partition-healing'`. */
  task: string
  file: ProgramPath
  /** Default: 1, as in `workbench grade`. */
  seed?: number
}

export interface TaskGrade {
  /** Whether the program passed every required check. */
  passed: boolean
  verdict:
    | 'passed'
    | 'violated'
    | 'build-error'
    | 'threw'
    | 'stuck'
    | 'out-of-memory'
    | 'budget-exceeded'
    | 'inconclusive'
  /** The report as plain text, for an assertion's failure message. */
  report: string
  /** Checks that aren't `required` earn stars. */
  checks: {
    id: string
    name: string
    status: 'passed' | 'failed' | 'skipped'
    required: boolean
    message: string
  }[]
  /** The known mistake that probably caused the failure, if the grader recognized one. */
  mistakes: { slug: string; title: string; cause: string; fix: string }[]
}

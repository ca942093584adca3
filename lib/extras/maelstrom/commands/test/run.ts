import { setFlagsFromString } from 'node:v8'
import { explainFailure } from '../../../../analysis/explain/explain.ts'
import { supplyTask } from '../../../../cli/options/task-argument.ts'
import { createProgressLog } from '../../../../cli/printing/progress-log.ts'
import { createStatusLine } from '../../../../cli/printing/status-line.ts'
import { runInterruptible } from '../../../../cli/process/interruption.ts'
import { openTestSandbox } from '../../../../cli/programs/open-sandbox.ts'
import { escapeJson } from '../../../../common/escape.ts'
import { formatFixedTime } from '../../../../common/format.ts'
import { isGoFile } from '../../../../common/language.ts'
import { sanitizeLog } from '../../../../common/sanitize.ts'
import { UserError } from '../../../../common/user-error.ts'
import { describeExitContext, describeLoopLog } from '../../../../report/exit-context.ts'
import { getExitReason } from '../../../../report/exit-reason.ts'
import type { Explanation } from '../../../../report/explanation.ts'
import { describeLogCut } from '../../../../report/log-cut.ts'
import { Run } from '../../../../rules/checks/run.ts'
import type { Body } from '../../../../simulator/protocol/message.ts'
import { withLibraryLogs } from '../../../../simulator/trace/plan.ts'
import type { Trace } from '../../../../simulator/trace/trace.ts'
import { listUnsupportedFaults } from '../../processes/unsupported-faults.ts'
import { explainTestRun } from '../../workloads/explain.ts'
import { isFlooding } from '../../workloads/flood-probe.ts'
import {
  describeExceededFloodLimit,
  describeExceededLimit,
  fitToMemory,
} from '../../workloads/memory-budget.ts'
import { buildTestPlan } from '../../workloads/plan.ts'
import { combineWithRaceCheck, listRacePlans, type TestRaceCheck } from '../../workloads/race-check.ts'
import { computeTestResults } from '../../workloads/results.ts'
import { prepareTest, type TestProgram, type TestRunner } from '../../workloads/run-test.ts'
import type { TestSettings } from '../../workloads/settings.ts'
import { maelstromGradeCommand } from '../grade/command.ts'
import { run as grade } from '../grade/run.ts'
import { openProcesses } from '../open-processes.ts'
import { openRaceChecker } from '../open-race-checker.ts'
import { describeProgramWarning, resolveProgram } from '../resolve-program.ts'
import type { TestInvocation } from './command.ts'
import { guardSandbox } from './guard-sandbox.ts'
import { maelstromOptions } from './maelstrom-options.ts'
import { formatRealTimeTest, parseAvailability, parseSettings } from './settings.ts'
import { renderTestResults } from './workload-text.ts'

export async function run(invocation: TestInvocation): Promise<number> {
  const { options, context } = invocation
  const { bin = [], json, real = false, open, testCount = 1 } = options
  const hasWorkloadOptions = Object.keys(options).some((key) => !(key in maelstromGradeCommand.options))
  const [task] = invocation.args
  if (!hasWorkloadOptions && (task !== undefined || bin.length === 0)) {
    guardSandbox(invocation, { isTask: true })
    return grade({ ...invocation, args: supplyTask(maelstromGradeCommand, invocation) })
  }
  if (task !== undefined)
    throw new UserError(
      'task-and-workload',
      `Unexpected argument "${task}". Maelstrom's options don't apply to a task, and a program's arguments go right after its name.`,
    )
  if (bin.length === 0)
    throw new UserError(
      'no-program',
      'Specify a program, as in `npx workbench test -w broadcast --bin main.go`. To test a task instead, run: npx workbench grade',
    )
  if (open && !context.interactive)
    throw new UserError('no-terminal', '--open needs a terminal. Omit it to print the results.')
  const settings = parseSettings(options, context.cwd)
  const availability = parseAvailability(options.availability)
  limitTestMemory(settings)
  const program = resolveProgram(bin, context)
  guardSandbox(invocation, { isTask: false })
  if (program.warning) context.notify(describeProgramWarning(program.warning, '--bin'))
  notifyIgnoredOptions(invocation)
  const showStatus = createStatusDisplay(invocation)
  const runs: { seed: number; valid: boolean | 'unknown' }[] = []
  const runTest = await prepareTest(program, {
    ...context,
    forceRealTime: real,
    openSandbox: () => openTestSandbox(context),
    openProcesses: (command) => openProcesses(command, context),
    showStatus: (text) =>
      showStatus(text && testCount > 1 ? `Run ${runs.length + 1} of ${testCount}: ${text}` : text),
  })
  const floodLimit = describeExceededFloodLimit(settings)
  if (floodLimit !== undefined && (await isFlooding(runTest, settings)))
    throw createLoadError(floodLimit, settings)
  const races = await checkRaces(program, settings, showStatus, invocation)
  for (let seed = settings.seed; ; seed++) {
    const isLast = runs.length + 1 === testCount
    const { report, exitCode } = await runOnce(
      runTest,
      { ...settings, seed },
      { availability, isLast, races },
      invocation,
    )
    runs.push({ seed, valid: report.valid })
    if (exitCode === 0 && !isLast) continue
    if (json) context.printJson({ ...report, runs })
    // No seed repeats a run of real processes in bursts.
    else if (testCount > 1 && races?.kind !== 'race' && races?.kind !== 'unfinished')
      context.print(
        '',
        exitCode === 0
          ? `All ${testCount} runs were valid.`
          : `Stopped at run ${runs.length} of ${testCount}. To repeat that run, use --seed ${seed}.`,
      )
    if (context.interactive && !open && !json) context.print('', 'To step through the run, add --open.')
    return exitCode
  }
}

type RunOptions = { availability: number | undefined; isLast: boolean; races: TestRaceCheck | undefined }

/** Returns a function that shows the status: redrawn on a terminal, and at an interval in a pipe. '' clears it. */
function createStatusDisplay({ options, context }: TestInvocation): (text: string) => void {
  if (context.stderrIsTty) return createStatusLine(context)
  const log = createProgressLog(context, 'testing')
  context.onExit(log.clear)
  return (status) => {
    if (status !== '') log.show({ status })
    // --json prints nothing between runs, so its interval spans them.
    else if (!options.json) log.clear()
  }
}

/** Returns undefined for a program in another language, or a compiled one. */
async function checkRaces(
  program: TestProgram,
  settings: TestSettings,
  showStatus: (text: string) => void,
  { options, context }: TestInvocation,
): Promise<TestRaceCheck | undefined> {
  if (!options.race)
    return program.kind === 'source' && isGoFile(program.file) ? { kind: 'unchecked' } : undefined
  const check = await openRaceChecker(program, context, showStatus)
  showStatus('Checking for data races')
  return check(listRacePlans(settings)).finally(() => showStatus(''))
}

/** Runs one seed and prints its results, unless they're wanted as JSON. --open shows the last or the failing run. */
async function runOnce(
  runTest: TestRunner,
  settings: TestSettings,
  { availability, isLast, races }: RunOptions,
  { options, context }: TestInvocation,
) {
  const startedAt = context.now()
  const plan = buildTestPlan(settings)
  const { trace, lateMs, file, ...timing } = await runTest(options.logStderr ? withLibraryLogs(plan) : plan)
  context.signal.throwIfAborted()
  for (const line of renderTestLog(trace, options)) context.writeStderr(`${line}\n`)
  const results = await runInterruptible(context.signal, () =>
    computeTestResults(trace, availability, lateMs && { ...timing, lateMs }),
  )
  const elapsedMs = context.now() - startedAt
  const exitReason = getExitReason(trace.end, file, { isRealTime: lateMs !== undefined })
  const raceCheck = exitReason?.dataRace ? { kind: 'race' as const, race: exitReason.dataRace } : races
  const valid = combineWithRaceCheck(results.valid, raceCheck)
  const isFinal = isLast || valid !== true
  const open = options.open && isFinal
  const analysis: ReturnType<typeof explainTestRun> =
    open || results.valid !== true
      ? await runInterruptible(context.signal, () => explainTestRun(trace, results, lateMs !== undefined))
      : { trace }
  const uiExitCode = open
    ? await (await import('./open-run.ts')).openTestRun(
        { ...analysis, rawTrace: trace, results, exitReason, file: lateMs === undefined ? file : undefined },
        context,
      )
    : 0
  const unsupportedFaults = lateMs === undefined ? [] : listUnsupportedFaults(process.platform)
  const uninjectedFaults = unsupportedFaults.filter((fault) =>
    settings.nemesis.some((name) => name === fault),
  )
  const circumstances = exitReason?.isGoLoop ? describeExitContext(trace) : describeLoopLog(trace)
  const fatalError = exitReason && [exitReason.fatalError, ...circumstances].join(' ')
  const realTimeCommand = exitReason?.isGoLoop && formatRealTimeTest(options)
  const details = {
    fatalError,
    realTimeCommand,
    reason: analysis.reason,
    lateMs,
    uninjectedFaults,
    raceCheck,
  }
  if (!options.json) {
    const explanation = explainReason(analysis)
    context.print(
      ...renderTestResults(results, { ...details, explanation, settings, elapsedMs, isFinal }, context.style),
      ...(isFinal ? [] : ['']),
    )
  }
  // Like `grade`, don't blame the program if the machine or the simulator kept it from getting a verdict.
  const hasNoVerdict =
    valid === 'unknown' && (results.overload || exitReason?.isGoLoop || results.valid === true)
  const exitCode = valid === true ? 0 : hasNoVerdict ? 3 : 1
  return { report: { ...results, ...details, valid }, exitCode: uiExitCode || exitCode }
}

function explainReason({ trace, reason }: ReturnType<typeof explainTestRun>): Explanation | undefined {
  if (!reason?.steps?.length) return undefined
  return explainFailure(
    { id: 'valid', name: '', required: true, status: 'failed', ...reason },
    new Run(trace),
  )
}

function notifyIgnoredOptions({ options, context }: TestInvocation): void {
  for (const [name, spec] of Object.entries(maelstromOptions)) {
    if ('ignoredBecause' in spec && name in options)
      context.notify(`${spec.flags.split(' ')[0]} has no effect: ${spec.ignoredBecause}.`)
  }
}

/** Rejects a test whose load is too large, and keeps this process's heap close to its live size. */
function limitTestMemory(settings: TestSettings): void {
  const exceededLimit = describeExceededLimit(settings)
  if (exceededLimit !== undefined) throw createLoadError(exceededLimit, settings)
  // By default, V8 lets the heap grow to four times its live size between collections.
  setFlagsFromString('--heap-growing-percent=20')
}

function createLoadError(exceededLimit: string, settings: TestSettings): UserError {
  const fitted = fitToMemory(settings)
  const concurrency = fitted.clients === settings.clients ? '' : ` --concurrency ${fitted.clients}`
  const flags = `--time-limit ${fitted.timeLimitMs / 1000} --rate ${fitted.rate}${concurrency}`
  return new UserError(
    'test-too-large',
    `This test is too large: ${exceededLimit}. Run the same command with ${flags}.`,
  )
}

/** Yields the lines that the --log-* options ask for, in the order of their events. */
function* renderTestLog(
  { events, logCut }: Trace,
  { logStderr, logNetSend, logNetRecv }: TestInvocation['options'],
): Generator<string> {
  const bodies = new Map<number, Body>()
  for (const event of events) {
    if (event.kind === 'log' && logStderr) yield `${event.node}: ${sanitizeLog(event.text)}`
    if (event.kind === 'send' && logNetRecv) bodies.set(event.message, event.body)
    if ((event.kind === 'send' && logNetSend) || (event.kind === 'deliver' && logNetRecv)) {
      const { at, kind, message, src, dest } = event
      const json = JSON.stringify({ src, dest, body: kind === 'send' ? event.body : bodies.get(message) })
      yield `${formatFixedTime(at, 3)} ${kind === 'send' ? 'send' : 'recv'} ${escapeJson(json)}`
    }
  }
  if (logStderr && logCut) yield describeLogCut(logCut)
}

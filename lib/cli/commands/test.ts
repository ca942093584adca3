import { getExitReason } from '../../grading/report/exit-reason.ts'
import { explainTestRun } from '../../grading/workloads/explain.ts'
import { buildTestPlan } from '../../grading/workloads/plan.ts'
import { computeTestResults } from '../../grading/workloads/results.ts'
import { prepareTest, type TestRunner } from '../../grading/workloads/run-test.ts'
import type { TestSettings } from '../../grading/workloads/settings.ts'
import { listUnsupportedFaults } from '../../runtime/process/unsupported-faults.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import { renderTestResults } from '../../ui/text/report/workload-text.ts'
import type { Invocation } from '../command.ts'
import { runInterruptible } from '../interruption.ts'
import { limitTestMemory } from '../limit-test-memory.ts'
import { maelstromOptionNames } from '../maelstrom-options.ts'
import { openProcesses } from '../open-processes.ts'
import { openTestSandbox } from '../open-sandbox.ts'
import { optionSpecs } from '../options.ts'
import { describeProgramWarning, resolveProgram } from '../resolve-program.ts'
import { createStatusLine } from '../status-line.ts'
import { renderTestLog } from '../test-log.ts'
import { parseAvailability, parseSettings } from '../test-settings.ts'

export async function run(invocation: Invocation): Promise<number> {
  const { args, options, context } = invocation
  const { bin = [], json, real = false, open, testCount = 1 } = options
  if (bin.length === 0)
    throw new UserError('no-program', 'Specify a program: npx workbench test -w broadcast --bin main.go')
  if (open && !context.interactive)
    throw new UserError('no-terminal', '--open needs a terminal. Omit it to print the results.')
  const settings = parseSettings(options, context.cwd)
  const availability = parseAvailability(options.availability)
  limitTestMemory(settings)
  const program = resolveProgram([...bin, ...args], context)
  if (program.warning) context.notify(describeProgramWarning(program.warning, '--bin'))
  notifyIgnoredOptions(invocation)
  const runTest = await prepareTest(program, {
    ...context,
    forceRealTime: real,
    openSandbox: () => openTestSandbox(context),
    openProcesses: (command) => openProcesses(command, context),
    showStatus: createStatusLine(context),
  })
  const runs = []
  for (let seed = settings.seed; ; seed++) {
    const isLast = runs.length + 1 === testCount
    const { report, exitCode } = await runOnce(
      runTest,
      { ...settings, seed },
      { availability, isLast },
      invocation,
    )
    runs.push({ seed, valid: report.valid })
    if (exitCode === 0 && !isLast) continue
    if (json) context.printJson({ ...report, runs })
    else if (testCount > 1)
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

/** Runs one seed and prints its results, unless they're wanted as JSON. --open shows the last or the failing run. */
async function runOnce(
  runTest: TestRunner,
  settings: TestSettings,
  { availability, isLast }: { availability: number | undefined; isLast: boolean },
  { options, context }: Invocation,
) {
  const startedAt = context.now()
  const { trace, lateMs, file, ...timing } = await runTest(buildTestPlan(settings))
  context.signal.throwIfAborted()
  for (const line of renderTestLog(trace, options)) context.writeStderr(`${line}\n`)
  const results = await runInterruptible(context.signal, () =>
    computeTestResults(trace, availability, lateMs && { ...timing, lateMs }),
  )
  const elapsedMs = context.now() - startedAt
  const exitReason = getExitReason(trace.end, file, { isRealTime: lateMs !== undefined })
  const isFinal = isLast || results.valid !== true
  const open = options.open && isFinal
  const explanation =
    open || results.valid !== true
      ? await runInterruptible(context.signal, () => explainTestRun(trace, results, lateMs !== undefined))
      : { trace }
  const uiExitCode = open
    ? await (await import('../open-test-run.ts')).openTestRun(
        { ...explanation, results, exitReason, file: lateMs === undefined ? file : undefined },
        context,
      )
    : 0
  const unsupportedFaults = lateMs === undefined ? [] : listUnsupportedFaults(process.platform)
  const uninjectedFaults = unsupportedFaults.filter((fault) =>
    settings.nemesis.some((name) => name === fault),
  )
  const details = { problem: exitReason?.problem, reason: explanation.reason, lateMs, uninjectedFaults }
  if (!options.json)
    context.print(
      ...renderTestResults(results, { ...details, settings, elapsedMs }, context.style),
      ...(isFinal ? [] : ['']),
    )
  // Like `grade`, blame the machine rather than the program if it was too busy for a verdict.
  const exitCode = results.valid === true ? 0 : results.overload ? 3 : 1
  return { report: { ...results, ...details }, exitCode: uiExitCode || exitCode }
}

function notifyIgnoredOptions({ options, context }: Invocation): void {
  for (const name of maelstromOptionNames) {
    const { flags, ignoredBecause } = optionSpecs[name]
    if (ignoredBecause !== undefined && options[name] !== undefined)
      context.notify(`${flags.split(' ')[0]} has no effect: ${ignoredBecause}.`)
  }
}

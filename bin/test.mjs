#!/usr/bin/env node
// @ts-check
// Runs the checks and prints the totals. Usage: node bin/test.mjs [fast|slow|all] [--other-node <executable>]
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { getPriority, setPriority, tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { parseArgs } from 'node:util'
import { resolvePackageBin, root } from './build/modules.mjs'
import { isDistCurrent } from './build/source-digest.mjs'
import { clearProgress } from './test-progress.mjs'

/** @typedef {{ passed: number, failed: number, skipped: number }} Tally */

/** @typedef {{ title: string, suite?: 'fast' | 'slow', run: () => Promise<Tally> }} Step */

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { 'other-node': { type: 'string' } },
})
const [suite = 'fast'] = positionals
if (positionals.length > 1 || !['fast', 'slow', 'all'].includes(suite)) {
  console.error(
    'Expected one suite: fast, slow or all. To run some test files, use `npx vitest run <filter>`.',
  )
  process.exit(2)
}

/** The tests that depend on the version of Node.js: its built-ins, flags, inspector, signals and error messages. */
const runtimeTests = [
  'test/runtime/',
  'test/testing/cluster',
  'test/course/workspace/',
  'test/cli/process/',
  'test/cli/inspect.',
  'test/cli/doctor.',
  'test/extras/classroom/commands/class-unsupported.',
  'test/extras/classroom/isolation/',
  'test/extras/maelstrom/commands/node.',
  'test/extras/maelstrom/processes/',
  'test/submission/name-slips.',
  'test/package/start-up.',
  'test/tui/app/terminal.',
]

/** Every core is busy, so V8's background threads and frequent collections take their CPU time from the tests. */
const gcFlags = ['--single-threaded-gc', '--min-semi-space-size=16']

/** These tools end before inlining pays off. The example programs set their own compiler flags. */
const toolFlags = [...gcFlags, '--no-turbo-inlining']

const otherNode = values['other-node']

/** @type {Step[]} */
const build = isDistCurrent(root) ? [] : [{ title: 'build', run: () => runCommand('bin/build.mjs') }]

/**
 * Lanes run in parallel after the build, and the steps of a lane run in sequence. Only the tests have a normal priority,
 * so the other steps use the cores that tests leave idle. A step without a `suite` is part of both.
 * @type {Step[][]}
 */
const lanes = [
  [
    { title: 'tests', run: () => runTests(process.execPath) },
    ...(otherNode === undefined
      ? []
      : [
          { title: 'tests on the other Node.js', run: () => runTests(path.resolve(otherNode), runtimeTests) },
        ]),
  ],
  [
    {
      title: 'types',
      suite: 'fast',
      // Each further checker would resolve the shared types again.
      run: () => runCommand(resolvePackageBin('typescript', 'tsc'), '-p', '.', '--checkers', '1'),
    },
  ],
  [
    {
      title: 'format and lint',
      suite: 'fast',
      run: () => runCommand(resolvePackageBin('@biomejs/biome', 'biome'), 'check', '--error-on-warnings'),
    },
  ],
  [{ title: 'switches', suite: 'fast', run: () => runCommand('bin/lint-switches.mjs') }],
  [{ title: 'dead code', suite: 'fast', run: () => runCommand(resolvePackageBin('knip'), '--no-progress') }],
  [{ title: 'package', suite: 'slow', run: () => runCommand(resolvePackageBin('publint'), '--strict') }],
  [{ title: 'example programs', suite: 'slow', run: checkExercises }],
]

/** @returns {Promise<Tally>} */
async function runCommand(/** @type {string[]} */ ...argv) {
  const { status, stdout, stderr } = await waitForOutput(spawnInBackground([...toolFlags, ...argv]))
  if (status !== 0) process.stdout.write(stdout + stderr)
  return toTally(status === 0)
}

function spawnInBackground(/** @type {string[]} */ argv) {
  const child = spawn(process.execPath, argv, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'] })
  if (child.pid !== undefined) setPriority(child.pid, Math.max(getPriority(), 10))
  return child
}

async function waitForOutput(/** @type {ReturnType<typeof spawnInBackground>} */ child) {
  const [stdout, stderr, [status]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  return { status, stdout, stderr }
}

/** @returns {Promise<Tally>} */
async function runTests(/** @type {string} */ node, /** @type {string[]} */ filters = []) {
  const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-tests-'))
  try {
    const results = path.join(folder, 'results.json')
    const reporters = ['minimal', 'json', './bin/test-progress.mjs'].map((name) => `--reporter=${name}`)
    const argv = [resolvePackageBin('vitest'), 'run', ...reporters, `--outputFile.json=${results}`]
    // Some tests start `node` by name.
    const PATH = [...(node === process.execPath ? [] : [path.dirname(node)]), process.env.PATH].join(
      path.delimiter,
    )
    const run = spawn(node, [...toolFlags, ...argv, ...filters], {
      cwd: root,
      env: { ...process.env, PATH, TEST_SUITE: suite },
      stdio: ['ignore', 'inherit', 'inherit'],
    })
    const [status] = await once(run, 'close')
    const { numPassedTests, numFailedTests, numPendingTests, numTodoTests, testResults } = readJson(results)
    const loadFailures = testResults.filter(
      (/** @type {{ status: string, assertionResults: unknown[] }} */ file) =>
        file.status === 'failed' && file.assertionResults.length === 0,
    )
    const failed = numFailedTests + loadFailures.length
    return {
      passed: numPassedTests,
      // Vitest can also fail outside any test, for example on an unhandled rejection.
      failed: failed === 0 ? toTally(status === 0).failed : failed,
      skipped: numPendingTests + numTodoTests,
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Counts each entry that test/examples/main.ts reports as one test, which passes if all its boolean fields are true.
 * The entries in `tasks` are lint results, so they count only if they fail.
 * @returns {Promise<Tally>}
 */
async function checkExercises() {
  const child = spawnInBackground([...gcFlags, 'test/run.mjs', 'examples', '--json'])
  const { status, stdout, stderr } = await waitForOutput(child)
  if (status !== 0) process.stdout.write(stderr)
  const { tasks, problems, stubs, solutions, variants, mistakes, confusion, inspections } = JSON.parse(stdout)
  const entries = [
    ...problems,
    ...stubs,
    ...solutions,
    ...variants,
    ...mistakes,
    ...confusion,
    ...inspections,
  ]
  const failures = [...tasks, ...entries].filter((entry) => {
    const results = Object.values(entry).filter((value) => typeof value === 'boolean')
    return results.length === 0 || results.includes(false)
  })
  for (const entry of failures) console.log(`  failed: ${JSON.stringify(entry)}`)
  return {
    passed: entries.filter((entry) => !failures.includes(entry)).length,
    failed: failures.length === 0 ? toTally(status === 0).failed : failures.length,
    skipped: 0,
  }
}

function readJson(/** @type {string} */ file) {
  return JSON.parse(readFileSync(file, 'utf8'))
}

/**
 * Tallies a step that isn't a test, such as lint. It never counts as a pass, but it does count as a failure, so that the
 * summary of a failed run never says "0 failed".
 * @returns {Tally}
 */
function toTally(/** @type {boolean} */ passed) {
  return { passed: 0, failed: passed ? 0 : 1, skipped: 0 }
}

/** @returns {Promise<Tally>} */
async function runStep(/** @type {Step['run']} */ run) {
  try {
    return await run()
  } catch (error) {
    console.log(error)
    return toTally(false)
  }
}

function add(/** @type {Tally} */ total, /** @type {Tally} */ { passed, failed, skipped }) {
  total.passed += passed
  total.failed += failed
  total.skipped += skipped
}

const total = { passed: 0, failed: 0, skipped: 0 }
/** @type {string[]} */
const failedSteps = []
const isSelected = (/** @type {Step} */ step) => suite === 'all' || (step.suite ?? suite) === suite

async function runLane(/** @type {Step[]} */ steps) {
  for (const { title, run } of steps.filter(isSelected)) {
    const outcome = await runStep(run)
    clearProgress()
    console.log(outcome.failed === 0 ? `ok: ${title}` : `FAILED: ${title}`)
    add(total, outcome)
    if (outcome.failed > 0) failedSteps.push(title)
  }
}

const steps = [...build, ...lanes.flat()].filter(isSelected)
console.log(`\n== ${steps.map(({ title }) => title).join(', ')}`)
await runLane(build)
await Promise.all(lanes.map(runLane))
if (failedSteps.length > 0) console.log(`\nFailed: ${failedSteps.join(', ')}`)
if (total.skipped > 0) console.log(`\nSkipped: ${total.skipped}`)
if (suite === 'fast') console.log('`npm run test:slow` runs the slow tests.')
// Scripts parse this line, so it must come last and keep its format.
console.log(`\n${total.passed} passed, ${total.failed} failed`)
process.exitCode = total.failed === 0 ? 0 : 1

#!/usr/bin/env node
// @ts-check
// `npm test`: runs every check in the repository and prints the totals. `--no-build` uses the existing dist/.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { setPriority, tmpdir } from 'node:os'
import path from 'node:path'
import { resolvePackageBin, root } from './build/modules.mjs'

/** @typedef {{ passed: number, failed: number, skipped: number }} Tally */

/** @typedef {{ title: string, run: () => Promise<Tally> }} Step */

/**
 * Groups run in sequence. Steps within a group run in parallel, since no single step uses every core.
 * @type {Step[][]}
 */
const groups = [
  [
    {
      title: 'format and lint',
      run: () => runCommand(resolvePackageBin('@biomejs/biome', 'biome'), 'check', '--error-on-warnings'),
    },
    { title: 'types', run: () => runCommand(resolvePackageBin('typescript', 'tsc'), '-p', '.') },
    { title: 'dead code', run: () => runCommand(resolvePackageBin('knip'), '--no-progress') },
  ],
  ...(process.argv.includes('--no-build')
    ? []
    : [[{ title: 'build', run: () => runCommand('bin/build.mjs') }]]),
  [
    { title: 'package', run: () => runCommand(resolvePackageBin('publint'), '--strict') },
    { title: 'tests', run: runTests },
    { title: 'exercises', run: checkExercises },
  ],
]

/** @returns {Promise<Tally>} */
async function runCommand(/** @type {string[]} */ ...argv) {
  const { status, output } = await spawnNode(argv, 'pipe')
  process.stdout.write(output)
  return toTally(status === 0)
}

/**
 * @param {string[]} argv
 * @param {'pipe' | 'inherit'} stderr 'pipe' captures it as part of the output
 * @returns {Promise<{ status: number | null, output: string }>}
 */
function spawnNode(argv, stderr) {
  const child = spawn(process.execPath, argv, { cwd: root, stdio: ['ignore', 'pipe', stderr] })
  // Run `dev check` at low priority so that it doesn't starve the tests.
  if (argv.includes('check') && argv.includes('dev') && child.pid !== undefined) setPriority(child.pid, 10)
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => {
      output += text
    })
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('close', (status) => resolve({ status, output }))
  })
}

/** @returns {Promise<Tally>} */
async function runTests() {
  const folder = mkdtempSync(path.join(tmpdir(), 'gossip-workbench-tests-'))
  try {
    const results = path.join(folder, 'results.json')
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${results}`]
    const run = spawn(process.execPath, [resolvePackageBin('vitest'), 'run', ...reporters], {
      cwd: root,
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
 * Counts each entry that `workbench dev check` reports as one test, which passes if all its boolean fields are true.
 * @returns {Promise<Tally>}
 */
async function checkExercises() {
  const argv = ['dist/workbench.js', 'dev', 'check', '--seeds', '1', '--json']
  const { status, output } = await spawnNode(argv, 'inherit')
  const { tasks, stubs, solutions, variants, mistakes, confusion } = JSON.parse(output)
  const entries = [...tasks, ...stubs, ...solutions, ...variants, ...mistakes, ...confusion]
  const failures = entries.filter((entry) => {
    const results = Object.values(entry).filter((value) => typeof value === 'boolean')
    return results.length === 0 || results.includes(false)
  })
  for (const entry of failures) console.log(`  failed: ${JSON.stringify(entry)}`)
  return {
    passed: entries.length - failures.length,
    failed: failures.length === 0 ? toTally(status === 0).failed : failures.length,
    skipped: 0,
  }
}

function readJson(/** @type {string} */ file) {
  return JSON.parse(readFileSync(file, 'utf8'))
}

/** @returns {Tally} */
function toTally(/** @type {boolean} */ passed) {
  return { passed: passed ? 1 : 0, failed: passed ? 0 : 1, skipped: 0 }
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
for (const group of groups) {
  console.log(`\n== ${group.map(({ title }) => title).join(', ')}`)
  await Promise.all(
    group.map(async ({ title, run }) => {
      const outcome = await runStep(run)
      console.log(outcome.failed === 0 ? `ok: ${title}` : `FAILED: ${title}`)
      add(total, outcome)
    }),
  )
}
if (total.skipped > 0) console.log(`\nSkipped: ${total.skipped}`)
// Scripts parse this line, so it must come last and keep its format.
console.log(`\n${total.passed} passed, ${total.failed} failed`)
process.exitCode = total.failed === 0 ? 0 : 1

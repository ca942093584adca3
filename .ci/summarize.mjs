// @ts-check
// Prints the totals of .ci/run, and sets its exit code. Usage: node .ci/summarize.mjs <folder> <stage…>
import { existsSync, readFileSync } from 'node:fs'

const [folder, ...stages] = process.argv.slice(2)

/** @returns {Partial<import('vitest/node').JsonTestResults>} */
function readReport(/** @type {string} */ stage) {
  if (stage.startsWith('lint:')) return {}
  try {
    return JSON.parse(readFileSync(`${folder}/${stage}.json`, 'utf8'))
  } catch (error) {
    console.log(`Can't read the report of ${stage}. ${error}`)
    return { numFailedTests: 1 }
  }
}

const total = { passed: 0, failed: 0, skipped: 0 }
const failedStages = []
for (const stage of stages) {
  const {
    numPassedTests = 0,
    numFailedTests = 0,
    numPendingTests = 0,
    numTodoTests = 0,
    testResults = [],
  } = readReport(stage)
  const loadFailures = testResults.filter(
    (file) => file.status === 'failed' && file.assertionResults.length === 0,
  )
  // A stage can also fail outside any test, for example on an unhandled rejection.
  const minFailed = existsSync(`${folder}/${stage}.ok`) ? 0 : 1
  const failed = Math.max(minFailed, numFailedTests + loadFailures.length)
  if (failed > 0) failedStages.push(stage)
  total.passed += numPassedTests
  total.failed += failed
  total.skipped += numPendingTests + numTodoTests
}

if (failedStages.length > 0) console.log(`\nFailed: ${failedStages.join(', ')}`)
if (total.skipped > 0) console.log(`\nSkipped: ${total.skipped}`)
// Scripts parse this line, so it must come last and keep its format.
console.log(`\n${total.passed} passed, ${total.failed} failed`)
process.exitCode = total.failed === 0 ? 0 : 1

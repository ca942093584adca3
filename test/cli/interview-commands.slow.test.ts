import { join } from 'node:path'
import { expect, it } from 'vitest'
import { loadInterviewQuestions } from '../../lib/course/study/interview.ts'
import { loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { expectNumbers, hasDigits, listNumbers } from '../support/numbers.ts'
import { joinQuestionText } from '../support/question-text.ts'
import { matchQuote } from '../support/quotes.ts'
import { expectSuccess, runWorkbench } from './in-process.ts'

const root = findPackageRoot()
const questions = loadInterviewQuestions(root, loadTrack(root))

/** The parts of the commands' JSON that the answers quote. */
type Output = Record<'pAll' | 'pMiss' | 'coverage' | 'minFanout' | 'minRounds' | 'maxSends', number> & {
  table: { fanout: number; pAll: number }[]
  timeMs: { median: number }
  reports: { debrief: { findings: { table: { rows: unknown[][] } } } }[]
}

const formatPercent = (fraction = Number.NaN) => `${(100 * fraction).toFixed(2)}%`
const formatBestReach = ({ table, minFanout }: Output) =>
  formatPercent(table.find(({ fanout }) => fanout === minFanout)?.pAll)
const getDebriefCell = ({ reports }: Output, row: number, column: number) =>
  reports[0]?.debrief.findings.table.rows[row]?.[column]

/**
 * For each command that a question quotes, in order, the numbers that its output must back. A neighboring number
 * tells a small one from the others in the answer.
 * test/course/study/numbers.test.ts computes the same numbers without the commands.
 */
const quotes: Record<string, ((output: Output) => string)[]> = {
  'flood-cost': [
    (output) => {
      const [line, grid, mesh] = [0, 1, 2].map((row) => getDebriefCell(output, row, 3))
      return `${line} messages in a line, ${grid} in a 5×5 grid and ${mesh} in a full mesh`
    },
  ],
  'flood-or-tree': [(output) => `${getDebriefCell(output, 2, 3)} versus 24`],
  'forward-once': [
    ({ coverage, pAll }) =>
      `${formatPercent(coverage)} of them on average, but reaches all of them in only ${formatPercent(pAll)}`,
    ({ coverage, pAll }) => `the numbers are ${formatPercent(coverage)} and ${formatPercent(pAll)}`,
    (output) => {
      // Each cell has the expected rate, and then its range.
      const getRate = (row: number, column: number) =>
        String(getDebriefCell(output, row, column)).split(' ')[0]
      const [two, three] = [0, 1].map((row) => `${getRate(row, 3)} and ${getRate(row, 5)}`)
      return `${two} with two peers. With three, they are ${three}`
    },
    (output) => `K = ${output.minFanout} inform all 25 nodes within 7 rounds in ${formatBestReach(output)}`,
  ],
  'one-sender-bound': [
    (output) => `K = ${output.minFanout} informs all 25 nodes in 5 rounds in ${formatBestReach(output)}`,
  ],
  'log-fanout': [
    ({ minFanout }) => `${minFanout} for 25 nodes`,
    ({ minFanout }) => `${minFanout} for 100`,
    ({ minFanout }) => `${minFanout} for 1,000`,
    ({ minFanout }) => `${minFanout} for 10,000`,
    ({ pAll }) => `only ${formatPercent(pAll)} of runs`,
    ({ minFanout }) => `with 0.9·K, the fanout rises from ${minFanout}`,
    ({ minFanout }) => `with 0.9·K, it rises from 12 to ${minFanout}`,
  ],
  tuning: [
    ({ minRounds }) => `from 25 to 1,000 nodes, the rounds rise from ${minRounds}`,
    ({ minRounds }) => `they rise from 5 to ${minRounds}`,
  ],
  'design-membership': [
    ({ timeMs }) => `a median of ${(timeMs.median / 1000).toFixed(1)} s`,
    ({ maxSends, pMiss }) =>
      `${maxSends} times from each node. Even without loss, about one update in ${(1 / pMiss).toLocaleString('en-US', { maximumSignificantDigits: 1 })}`,
  ],
}

/** These stand in for the learner's programs. */
const solutions: Record<string, string> = {
  'grade 1.1': 'solutions/1-naive-broadcast/1-basic-broadcast/solution.ts',
  'grade 2.1': 'solutions/2-gossip-protocol/1-gossip-fanout/solution.ts',
}

/** A flag that is quoted on its own changes the last full command. No answer quotes a number from `compare`. */
function findCommands(text: string): string[] {
  let last = ''
  return [...text.matchAll(/`npx workbench (?!compare)([^`]+)`|`(--[^`]+)`/g)].map(([, command, flag]) => {
    last = command ?? last
    return command ?? `${last} ${flag}`
  })
}

const outputs = new Map<string, Output>()

async function runOnce(command: string): Promise<Output> {
  const solution = solutions[command]
  const args = [...command.split(' '), ...(solution ? ['--file', join(root, solution)] : []), '--json']
  const output = outputs.get(command) ?? JSON.parse((await runWorkbench(args)).stdout)
  outputs.set(command, output)
  return output
}

const cases = questions
  .map((question) => ({ id: question.id, text: joinQuestionText(question) }))
  .map((entry) => ({ ...entry, commands: findCommands(entry.text) }))
  .filter(({ commands }) => commands.length > 0)

it('every command in an interview answer has a quote to check', () => {
  expect(cases.map(({ id, commands }) => [id, commands.length])).toEqual(
    Object.entries(quotes).map(([id, { length }]) => [id, length]),
  )
})

it.each(cases)('the answer to $id agrees with its commands', async ({ id, text, commands }) => {
  for (const [index, quote] of (quotes[id] ?? []).entries()) {
    const command = commands[index] ?? ''
    expectNumbers(text, quote(await runOnce(command)))
  }
})

// The JSON has no field for this number, which is the answer's last.
it("the one-sender bound's fanout is printed by the command that its answer gives", async () => {
  const { text = '', commands = [] } = cases.find(({ id }) => id === 'one-sender-bound') ?? {}
  const fanout = listNumbers(text).findLast(hasDigits)
  expect(await expectSuccess(commands[0] ?? '')).toMatch(matchQuote(`K = ${fanout}`))
})

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { detectIsolation } from '../../../../lib/extras/classroom/isolation/bubblewrap.ts'
import { runWorkbench } from '../../../cli/in-process.ts'

export const echoFile = join(import.meta.dirname, '../../../../solutions/0-warm-up/1-echo/solution.ts')
export const passing = readFileSync(echoFile, 'utf8')
export const failing = 'export default () => {}'
export const reexport = (path: string) => `export { default } from ${JSON.stringify(path)}`

export const hasBubblewrap = (await detectIsolation(process.env)).kind === 'bubblewrap'

/** For `describe.for`. With `env`, `class` uses the named isolation. */
export const isolations = [
  ...(hasBubblewrap ? [{ isolation: 'bubblewrap', env: {} }] : []),
  { isolation: 'processes', env: { PATH: '' } },
]

export function readCsv(...path: string[]): Record<string, string>[] {
  return papaparse.parse<Record<string, string>>(readFileSync(join(...path), 'utf8').trim(), { header: true })
    .data
}

/** Grades the class in `<cwd>/in`, with the report in `<cwd>/out`. */
export async function gradeClass(cwd: string, options: string[], env: NodeJS.ProcessEnv = {}) {
  const result = await runWorkbench(['class', 'in', '--report', 'out', ...options], { cwd, env })
  return { ...result, ...readGrades(cwd) }
}

export const gradeEcho = (cwd: string, ...options: string[]) => gradeClass(cwd, ['--task', '0.1', ...options])

export function readGrades(cwd: string) {
  const rows = readCsv(cwd, 'out/grades.csv')
  const getColumn = (name: string) => Object.fromEntries(rows.map((row) => [row.learner, row[name]]))
  return { rows, verdicts: getColumn('verdict'), notes: getColumn('note') }
}

/** The paths of the attempts in a report folder, for the learners whose ID contains `id`. */
export function listAttemptFiles(report: string, id = ''): string[] {
  const folder = join(report, 'graded')
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json') && name.includes(`${id}-`))
    .map((name) => join(folder, name))
}

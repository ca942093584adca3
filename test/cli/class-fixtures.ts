import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import papaparse from 'papaparse'
import { runWorkbench } from './in-process.ts'

export const echoFile = join(import.meta.dirname, '../../solutions/0-warm-up/1-echo/solution.ts')
export const passing = readFileSync(echoFile, 'utf8')
export const failing = 'export default () => {}'
export const reexport = (path: string) => `export { default } from ${JSON.stringify(path)}`

export function readCsv(...path: string[]): Record<string, string>[] {
  return papaparse.parse<Record<string, string>>(readFileSync(join(...path), 'utf8').trim(), { header: true })
    .data
}

/** Grades task 0.1 for the class in `<cwd>/in`, with the report in `<cwd>/out`. */
export async function gradeEcho(cwd: string, ...options: string[]) {
  const result = await runWorkbench(['class', 'in', '--task', '0.1', '--report', 'out', ...options], { cwd })
  const rows = readCsv(cwd, 'out/grades.csv')
  return { ...result, rows, verdicts: Object.fromEntries(rows.map((row) => [row.learner, row.verdict])) }
}

export function readTree(folder: string): string[][] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'utf8')])
    .sort()
}

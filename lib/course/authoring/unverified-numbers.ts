import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Task } from '../track/task.ts'
import { readTaskText } from '../track/task-text.ts'

/**
 * Finds decimals and percentages in task.md that could go stale, because no test reads the text and they appear in
 * neither the task's code nor its tests. Ignores plain integers, which are mostly names, years and simple counts.
 */
export function findUnverifiedNumbers(root: string, task: Task): string[] {
  const tests = path.join(root, 'test')
  // The published package doesn't include tests.
  if (!existsSync(tests)) return []
  const taskTests = readSources(path.join(tests, path.relative(root, task.folder)))
  const sharedTest = readFileSync(path.join(tests, 'course', 'track', 'task-numbers.test.ts'), 'utf8')
  if (taskTests.includes('task.md') || sharedTest.includes(`'${task.number}'`)) return []
  const code = readSources(task.folder) + taskTests
  const numbers = new Set(code.match(/\b\d[\d_]*(\.\d+)?\b/g)?.map(parseNumber))
  return extractQuantities(readTaskText(task)).filter((quantity) => {
    const value = parseNumber(quantity)
    // Code uses milliseconds for seconds and fractions for percentages.
    return ![value, value * 1000, value / 100].some((equivalent) => numbers.has(equivalent))
  })
}

/** Matches "0.9 s" and "20%", but not a bare "1.4", which is a task or version number. */
function extractQuantities(text: string): string[] {
  const prose = text.replace(/```[\s\S]*?```|`[^`]*`/g, '')
  return prose.match(/(?<![\d.,])\d[\d,]*(\.\d+)?\s?%|(?<![\d.,])\d[\d,]*\.(\d+\s(s|ms)|\d{2,})\b/g) ?? []
}

function parseNumber(quantity: string): number {
  return Number.parseFloat(quantity.replace(/[_,]/g, ''))
}

function readSources(folder: string): string {
  if (!existsSync(folder)) return ''
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(path.join(folder, file), 'utf8'))
    .join('\n')
}

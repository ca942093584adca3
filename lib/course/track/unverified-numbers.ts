import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Task } from './task.ts'
import { readTaskText } from './task-text.ts'

/**
 * Fractions and percentages in a task's text that could go wrong unnoticed: no test reads the text, and neither its
 * code nor its tests have such a number. Whole numbers are left alone: most are names, years, or counts of what stands
 * beside them.
 */
export function findUnverifiedNumbers(root: string, task: Task): string[] {
  const tests = path.join(root, 'test')
  // The package has neither the tests nor the code.
  if (!existsSync(tests)) return []
  const own = codeIn(path.join(tests, path.relative(root, task.folder)))
  const shared = readFileSync(path.join(tests, 'course', 'track', 'task-figures.test.ts'), 'utf8')
  if (own.includes('task.md') || shared.includes(`'${task.number}'`)) return []
  const code = codeIn(task.folder) + own
  const numbers = new Set(code.match(/\b\d[\d_]*(\.\d+)?\b/g)?.map(amountOf))
  return figuresIn(readTaskText(task)).filter((figure) => {
    const value = amountOf(figure)
    // In code, times are in milliseconds, and shares are of one.
    return ![value, value * 1000, value / 100].some((same) => numbers.has(same))
  })
}

/** Such as "0.9 s" or "20 %"; "1.4" alone is a task or a version. */
function figuresIn(text: string): string[] {
  const prose = text.replace(/```[\s\S]*?```|`[^`]*`/g, '')
  return prose.match(/(?<![\d.,])\d[\d,]*(\.\d+)?\s%|(?<![\d.,])\d[\d,]*\.(\d+\s(s|ms)|\d{2,})\b/g) ?? []
}

function amountOf(figure: string): number {
  return Number.parseFloat(figure.replace(/[_,]/g, ''))
}

function codeIn(folder: string): string {
  if (!existsSync(folder)) return ''
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(path.join(folder, file), 'utf8'))
    .join('\n')
}

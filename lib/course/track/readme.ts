import { join } from 'node:path'
import type { Language } from '../../common/language.ts'
import { readCourseFile } from '../installation/build-guard.ts'
import { ContentError } from './content-error.ts'
import { selectLanguage } from './language-blocks.ts'

/**
 * Reads the README.md of a part or a task. Its first line is a heading with the `label` and the title, as in
 * "# 1.4 Batching". Throws a ContentError if that heading is wrong, or if no text follows it.
 */
export function readReadme(
  folder: string,
  label: string,
  language: Language = 'ts',
): { title: string; body: string } {
  const file = join(folder, 'README.md')
  const [heading = '', ...lines] = selectLanguage(readCourseFile(file), language, file).split('\n')
  const prefix = `# ${label} `
  const title = heading.slice(prefix.length).trim()
  if (!heading.startsWith(prefix) || title === '')
    throw new ContentError(file, `expected "${prefix}<title>", got "${heading}".`)
  const body = lines.join('\n').trim()
  if (body === '') throw new ContentError(file, 'no text after the title.')
  return { title, body }
}

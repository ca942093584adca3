import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import stringWidth from 'string-width'
import { describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { readTaskHints, readTaskText } from '../../../lib/course/track/task-text.ts'
import { contentError, loadFixtureTask } from './exercises.ts'

describe('readTaskText', () => {
  it('strips the title', () => {
    expect(readTaskText(loadFixtureTask('2.1'))).toBe('Climb.\n\nThen stay.')
  })
})

describe('readTaskHints', () => {
  it('splits at headings and parses their check IDs', () => {
    expect(readTaskHints(loadFixtureTask('1.1'))).toEqual([
      { id: 'Start/nudge', level: 1, topic: 'Start', step: 'nudge', checks: [], text: 'First hint.' },
      {
        id: 'Replies/code',
        level: 2,
        topic: 'Replies',
        step: 'code',
        checks: ['answers', 'reads'],
        text: 'Second hint.',
      },
    ])
  })

  it.each([
    ['a missing heading', 'Text.\n', '<topic>'],
    ['an empty file', '', '<topic>'],
    ['a topic without steps', '## Reads\n\nText.\n', '### Nudge'],
    ['steps out of order', '## Reads\n### Code\nText.\n### Nudge\nText.\n', '### Nudge'],
    ['a title in place of check IDs', '## Reads: Where to look\n### Nudge\nText.\n', '<topic>'],
    ['an empty hint', '## Reads\n### Nudge\n### Code\nText.\n', 'is empty'],
  ])('rejects %s', (_, text, problem) => {
    const task = loadFixtureTask('1.1', { 'exercises/1-rumors/1-first-word/hints.md': text })
    expect(() => readTaskHints(task)).toThrow(contentError(problem, 'hints.md'))
  })

  it('names the file if it is missing', () => {
    const task = loadFixtureTask('1.2')
    rmSync(join(task.folder, 'hints.md'))
    expect(() => readTaskHints(task)).toThrow(/2-second-hand.hints\.md/)
  })
})

/** A terminal's width, minus the code block's indent. A goal must fit one screen, so its diagram may use 80 columns. */
const getMaxCodeWidth = (file: string) => (file.endsWith('README.md') ? 80 : 60) - 2

describe('Markdown files in exercises/', () => {
  const exercisesFolder = join(findPackageRoot(), 'exercises')
  const files = readdirSync(exercisesFolder, { recursive: true, encoding: 'utf8' })

  it.each(files.filter((file) => file.endsWith('.md')).sort())(
    '%s has no code block that would wrap',
    (file) => {
      const blocks = readFileSync(join(exercisesFolder, file), 'utf8').matchAll(
        /^ *```(.*)\n((?:.*\n)*?) *```/gm,
      )
      const tooWide = [...blocks].flatMap(([, language, code = '']) => {
        // A Go handler's signature alone is wider than the narrowest terminal.
        const maxWidth = language === 'go' ? 78 : getMaxCodeWidth(file)
        return code.split('\n').filter((line) => stringWidth(line.replaceAll('\t', '  ')) > maxWidth)
      })
      expect(tooWide).toEqual([])
    },
  )
})

import { describe, expect, it } from 'vitest'
import { parseEntries } from '../../../lib/course/study/entries.ts'
import { contentError } from '../track/exercises.ts'

const schema = { fields: ['tasks', 'by'], sections: ['Answer', 'More'] }
const body = ['- Tasks: 1.1', '- By: Ada', '', '### Answer', 'Yes.', '### More', 'No.'].join('\n')
const parse = (text: string) => parseEntries(text, 'a.md', schema)

describe('parseEntries', () => {
  it('parses fields, text and sections with their line numbers', () => {
    const [first, second] = parse(
      `# Title\n\nFor the reader.\n\n## One\n${body}\n\n## Two\n- Tasks: 2.1\n- By: Bob\n\nText: here.\n\n### More\nM.\n### Answer\nA.\n`,
    )
    expect(first).toMatchObject({ title: 'One', location: 'a.md:5', text: { text: '' } })
    expect(first?.fields.get('tasks')).toEqual({ text: '1.1', location: 'a.md:6' })
    expect(first?.sections.get('Answer')).toEqual({
      text: 'Yes.',
      location: 'a.md:9',
      lines: [{ text: 'Yes.', location: 'a.md:10' }],
    })
    expect(second?.text.text).toBe('Text: here.')
    expect(second?.sections.get('More')?.text).toBe('M.')
  })

  it('ignores headings inside code blocks', () => {
    const code = '```\n## not a heading\n### nor this\n```'
    const [entry] = parse(`## One\n${body.replace('Yes.', code)}`)
    expect(entry?.sections.get('Answer')?.text).toBe(code)
  })

  it('supports optional fields', () => {
    const withYear = { ...schema, optional: ['year'] }
    const [first, second] = parseEntries(`## One\n- Year: 1987\n${body}\n## Two\n${body}`, 'a.md', withYear)
    expect(first?.fields.get('year')).toEqual({ text: '1987', location: 'a.md:2' })
    expect(second?.fields.has('year')).toBe(false)
  })

  it('accepts CRLF line endings', () => {
    const [entry] = parse(`## One\n${body}`.replaceAll('\n', '\r\n'))
    expect(entry?.sections.get('More')?.text).toBe('No.')
  })

  it.each([
    ['a file without entries', '# Title\n\nText.\n', 'at least one', 'a.md'],
    ['a duplicate entry', `## One\n${body}\n## One\n${body}`, 'appears twice', 'a.md:9'],
    ['an unknown field', `## One\n- Task: 1.1\n${body}`, 'unknown field', 'a.md:2'],
    ['a duplicate field', `## One\n- Tasks: 1.2\n${body}`, 'appears twice', 'a.md:3'],
    ['an empty field', '## One\n- Tasks:\n', 'is empty', 'a.md:2'],
    ['a missing field', `## One\n${body.replace('- By: Ada\n', '')}`, 'is missing', 'a.md:1'],
    ['an unknown section', `## One\n${body}\n### Extra\nX`, 'unknown section', 'a.md:9'],
    ['a duplicate section', `## One\n${body}\n### More\nX`, 'appears twice', 'a.md:9'],
    ['a missing section', `## One\n${body.replace('### More\nNo.', '')}`, 'is missing', 'a.md:1'],
    ['an empty section', `## One\n${body.replace('Yes.', '')}`, 'is empty', 'a.md:5'],
    ['a level 4 heading', `## One\n${body}\n#### Deep`, 'unexpected heading', 'a.md:9'],
    ['a second title', `## One\n${body}\n# Again`, 'unexpected heading', 'a.md:9'],
  ])('rejects %s', (_, text, problem, location) => {
    expect(() => parse(text)).toThrow(contentError(problem, location))
  })
})

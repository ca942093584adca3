import path from 'node:path'
import { formatExactTime, formatTimeClause } from '../../common/format.ts'
import type { CodeExcerpt } from '../../report/explanation.ts'
import type { CodeStep } from '../../runtime/program/code-recording.ts'
import { isStop } from './key-line.ts'
import type { RankContext } from './rank-calls.ts'
import { rankLines } from './rank-lines.ts'
import { maxLineLength } from './source-index.ts'
import { annotateCall, describeCall } from './wording.ts'

const maxNotesPerLine = 4

/** The lines that explain one call. Lines that belong to another call follow under their own caption. */
export function buildExcerpt(call: CodeStep, context: RankContext): CodeExcerpt {
  const { calls, subject, suspects } = context
  const { source, recording } = calls
  const owners = rankLines(suspects?.[0].call === call ? suspects : [{ call }], context)
  const ranked = [...owners.keys()]
  const lines = [...new Set(owners.values())].flatMap((owner) => {
    const ran = source.expand(owner.lines)
    const notes = annotateCall(owner, calls, subject)
    const caption = `${describeCall(owner, calls)} ${formatTimeClause(owner.at, `at ${formatExactTime(owner.at)}`)}`
    return source.lines
      .filter((line) => ranked.includes(line) && owners.get(line) === owner)
      .map((line) => ({
        file: path.relative(path.dirname(recording.file), line.file).replaceAll(path.sep, '/'),
        line: line.line,
        text: line.text.length > maxLineLength ? `${line.text.slice(0, maxLineLength)}...` : line.text,
        hasRun: ran.has(line),
        notes: notes
          .filter((note) => source.get(note.line) === line)
          .slice(0, maxNotesPerLine)
          .map(({ text }) => text),
        rank: ranked.indexOf(line),
        ...(line === ranked[0] && isStop(line, call, calls) && { isStop: true }),
        ...(owner !== call && { caption }),
      }))
  })
  return {
    title: describeCall(call, calls),
    node: call.node,
    at: call.at,
    eventId: call.eventId,
    lines,
  }
}

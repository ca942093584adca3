import { groupBy } from '../../../common/collections.ts'
import { formatList } from '../../../common/format.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { padEnd, pluralize, sanitize, truncate, wrapIndented } from '../../../render/format/text.ts'
import type { ClassOverview, Standing } from '../gradebook/overview.ts'
import { isRoutine, skipReasonText } from '../records/skipped.ts'
import { maxLearnersPerPage } from '../report-folder.ts'
import {
  copyDetectionNote,
  describeMatch,
  describeTypedGrade,
  getStandingBadge,
  isolationText,
  matchesNote,
  matchesTitle,
  mistakesTitle,
  stuckTitle,
  typedGradesTitle,
} from './class-wording.ts'

/** The teacher's overview: a progress grid, common mistakes, and where learners are stuck. */
export function renderClassOverview(
  {
    tasks,
    learners,
    mistakes,
    stuck,
    matches,
    skipped,
    isolation,
    practiceSeedLearners,
    typedGrades,
  }: ClassOverview,
  style: RenderOptions,
): string[] {
  const { paint, width, symbols } = style
  const gridRows = learners.length > maxLearnersPerPage ? [] : learners
  const nameWidth = Math.min(
    Math.floor(width / 2),
    Math.max(0, ...gridRows.map(({ learner }) => learner.length)),
  )
  const row = (name: string, cells: string[]) =>
    truncate(
      `${padEnd(truncate(name, nameWidth, symbols.ellipsis), nameWidth)}  ${cells.join(' ')}`.trimEnd(),
      width,
      '',
    )
  const cell = (standing: Standing) => {
    const { glyph, tone } = getStandingBadge(standing, symbols)
    return padEnd(paint(tone, glyph), columnWidth)
  }
  const renderSection = (title: string, lines: string[]) =>
    lines.length === 0 ? [] : ['', paint('title', title), ...lines]
  const decided = new Set(typedGrades.map(({ learner, task }) => `${task} ${learner}`))
  const undecided = learners.map(({ learner, standings }) => ({
    learner,
    standings: standings.filter(({ task }) => !decided.has(`${task} ${learner}`)),
  }))
  const headings = tasks.map(({ task }) => padEnd(task, columnWidth))
  const grid = gridRows.map(({ learner, standings }) => row(sanitize(learner), standings.map(cell)))
  return [
    ...(grid.length === 0
      ? [pluralize(learners.length, 'learner')]
      : [paint('strong', row('', headings)), ...grid]),
    '',
    ...tasks.flatMap((task) => renderTaskTotals(task, learners, style)),
    ...renderSection(typedGradesTitle, renderTypedGrades(typedGrades, width)),
    ...renderSection('Not graded', renderUngraded(undecided, width)),
    ...renderSection('Absent from the exports, so left blank', renderAbsent(tasks, undecided, width)),
    ...renderSection('Skipped files', renderSkipped(skipped, width)),
    ...renderSection(
      mistakesTitle,
      mistakes.flatMap((group) => renderGroup(group, group.title, width)),
    ),
    ...renderSection(
      stuckTitle,
      stuck.flatMap((group) => renderGroup(group, group.firstFailure, width)),
    ),
    ...renderSection(
      matchesTitle,
      matches.flatMap((group) => renderGroup(group, describeMatch(group), width)),
    ),
    ...(matches.length > 0 ? wrapIndented('', paint('quiet', matchesNote), width) : []),
    '',
    ...wrapIndented('', copyDetectionNote, width),
    ...wrapIndented('', isolationText[isolation], width),
    ...renderSeedWarning(practiceSeedLearners, width),
  ]
}

function renderSeedWarning(learners: string[], width: number): string[] {
  if (learners.length === 0) return []
  const warning =
    `Grades for ${formatLearners(learners)} came from the seed that learners practice with (see attempts.csv). ` +
    'Choose your own with --seed.'
  return ['', ...wrapIndented('', warning, width)]
}

function renderTaskTotals(
  { task, title }: ClassOverview['tasks'][number],
  learners: ClassOverview['learners'],
  { width, symbols }: RenderOptions,
): string[] {
  const own = learners.flatMap(({ standings }) => standings.filter((standing) => standing.task === task))
  const byLabel = groupBy(own, (standing) => getStandingBadge(standing, symbols).label)
  const counts = [...byLabel].map(([label, { length }]) => `${label} (${length})`)
  return wrapIndented(`${padEnd(task, columnWidth)} `, `${title}: ${counts.join(', ')}`, width)
}

/** A grade that a later attempt disagrees with is always listed. */
function renderTypedGrades(grades: ClassOverview['typedGrades'], width: number): string[] {
  const shown = grades.filter(({ later }, index) => later || index < maxUngradedShown)
  const lines = shown.map((grade) => `${grade.learner}, ${grade.task}: ${describeTypedGrade(grade)}`)
  if (shown.length < grades.length) lines.push(`See index.html for all ${grades.length}.`)
  return lines.flatMap((line) => wrapIndented('  ', sanitize(line), width))
}

/** One unreadable file can affect all of a learner's tasks, so tasks with the same reason share an entry. */
function renderUngraded(learners: ClassOverview['learners'], width: number): string[] {
  const entries = learners.flatMap(({ learner, standings }) => {
    const ungraded = standings
      .filter((standing) => standing.kind !== 'graded')
      .filter(({ kind }) => kind !== 'missing' && kind !== 'absent')
    return [...groupBy(ungraded, ({ why }) => why)].map(([why, group]) => ({
      learner,
      why,
      tasks: group.map(({ task }) => task),
    }))
  })
  const lines = entries
    .slice(0, maxUngradedShown)
    .map(({ learner, tasks, why }) => `${learner}, ${tasks.join(', ')}: ${why}`)
  if (entries.length > maxUngradedShown)
    lines.push(`See grades.csv for all ${entries.flatMap(({ tasks }) => tasks).length}.`)
  return lines.flatMap((line) => wrapIndented('  ', sanitize(line), width))
}

function renderAbsent(
  tasks: ClassOverview['tasks'],
  learners: ClassOverview['learners'],
  width: number,
): string[] {
  return tasks.flatMap(({ task }) => {
    const names = learners
      .filter(({ standings }) => standings.some((own) => own.task === task && own.kind === 'absent'))
      .map(({ learner }) => learner)
    if (names.length === 0) return []
    const rest = names.length > maxUngradedShown ? '. See grades.csv for all.' : ''
    return wrapIndented(`  ${task}: `, sanitize(formatList(names, maxUngradedShown)) + rest, width)
  })
}

function renderSkipped(skipped: ClassOverview['skipped'], width: number): string[] {
  const lines = skipped
    .filter((file) => !isRoutine(file))
    .slice(0, maxSkippedShown)
    .map(({ path, reason }) => `${sanitize(path)}: ${skipReasonText[reason]}`)
  if (skipped.length > lines.length) lines.push(`See skipped.csv for the full list.`)
  return lines.flatMap((line) => wrapIndented('  ', line, width))
}

type Group = { task: string; learners: string[] }

function renderGroup({ task, learners }: Group, description: string, width: number): string[] {
  const count = `${String(learners.length).padStart(4)}  `
  return wrapIndented(count, `${task} ${sanitize(description)}: ${formatLearners(learners)}`, width)
}

function formatLearners(learners: string[]): string {
  const names = learners.slice(0, maxNamesShown).map(sanitize).join(', ')
  const others = learners.length - maxNamesShown
  return others <= 0 ? names : `${names} and ${pluralize(others, 'other')}`
}

const columnWidth = 4
const maxUngradedShown = 50
const maxSkippedShown = 20
const maxNamesShown = 5

import { attempt } from 'es-toolkit/util'
import { z } from 'zod'
import { UserError } from '../../common/user-error.ts'
import { findClassroomPrefix } from './intake/export-names.ts'
import { formatPrefix, formatVersion, reportFormat } from './records/records.ts'

// Releases 1.0.0 to 3.2.3 wrote format 3, and 4.0.0 wrote format 4. These schemas name only the fields that need converting.

const manifest3 = z.looseObject({
  format: z.literal(`${formatPrefix}3`),
  entries: z.array(z.looseObject({ name: z.string(), source: z.string(), prefix: z.string().optional() })),
})

const attemptFile3 = z.looseObject({
  format: z.undefined().optional(),
  attempt: z.looseObject({
    sectionFormat: z.literal(5),
    filesHash: z.string(),
    submissionHash: z.string().optional(),
    outcome: z.looseObject({ kind: z.string(), section: z.string().optional() }),
  }),
})

const file4 = z.looseObject({ format: z.literal(`${formatPrefix}4`) })

const worksheets4 = z.object({ worksheets: z.array(z.object({ checksum: z.string().optional() })) })

const gradedAttempt4 = z.looseObject({
  attempt: z.looseObject({ outcome: z.looseObject({ section: z.string() }) }),
})

const playerData4 = z.looseObject({
  history: z.looseObject({
    nodes: z.array(z.string()),
    rows: z.array(z.looseObject({ cells: z.array(z.array(z.string())), wrongNodes: z.array(z.string()) })),
  }),
})

const versionedFile = z.object({ format: z.string().startsWith(formatPrefix) })

/**
 * Converts a report folder's parsed manifest, attempt or typed grades to the current format. The caller validates the result.
 * Throws a UserError if the format is newer than ours.
 */
export function upgradeReportFile(file: unknown, path: string): unknown {
  const version = Number(versionedFile.safeParse(file).data?.format.slice(formatPrefix.length))
  if (version === formatVersion) return file
  if (version > formatVersion)
    throw new UserError(
      'newer-report',
      `Can't read ${path}: a newer release of the workbench wrote it, in format ${version}. ` +
        `This release reads formats up to ${formatVersion}. Update the workbench, and run the command again.`,
    )
  const saved = file4.safeParse(file).data ?? upgradeFormat3(file)
  if (saved === undefined) return file
  if (!('entries' in saved)) return { ...upgradeHistory(saved), format: reportFormat }
  const checksums = worksheets4.safeParse(saved).data?.worksheets.flatMap(({ checksum }) => checksum ?? [])
  return { ...saved, format: reportFormat, hasEarlierGradebook: true, checksums }
}

/** The player's history had plain strings in its cells, and marked a whole cell as wrong. */
function upgradeHistory(file: object): object {
  const saved = gradedAttempt4.safeParse(file).data
  if (saved === undefined) return file
  const { outcome } = saved.attempt
  // The data has no "<", because it was escaped.
  outcome.section = outcome.section.replace(/(?<=<script type="application\/json">)[^<]+/, (json) => {
    const run = playerData4.safeParse(attempt(() => JSON.parse(json))[1]).data
    if (run === undefined) return json
    const rows = run.history.rows.map(({ cells, wrongNodes, ...row }) => ({
      ...row,
      cells: run.history.nodes.map((node, column) => [
        { text: cells[column]?.join(', ') ?? '', hasCross: wrongNodes.includes(node) },
      ]),
    }))
    return JSON.stringify({ ...run, history: { ...run.history, rows } }).replaceAll('<', '\\u003c')
  })
  return saved
}

function upgradeFormat3(file: unknown): object | undefined {
  const manifest = manifest3.safeParse(file).data
  if (manifest) return { ...manifest, entries: manifest.entries.map(upgradeEntry) }
  const saved = attemptFile3.safeParse(file).data
  return saved && { ...saved, attempt: upgradeAttempt(saved.attempt) }
}

type Entry3 = z.infer<typeof manifest3>['entries'][number]
type Attempt3 = z.infer<typeof attemptFile3>['attempt']

/** 1.0.0 removed a Classroom assignment from the start of a name without recording it. */
function upgradeEntry(entry: Entry3): Entry3 {
  const inferred = findClassroomPrefix(entry.source)
  return { ...entry, prefix: entry.prefix ?? (entry.name.startsWith(inferred) ? '' : inferred) }
}

/** Sections named the seed in replay commands, in a note that lists run IDs, and after a scenario's name. */
const seedMentions = [
  /<p class="aside">Replay it: <code class="command">[^<]*<\/code><\/p>/g,
  /<p><strong>Note: <\/strong>Grading ignored [^<]*<\/p>/g,
  /, seed \d+(?<=(<p class="aside">Failing run: |<h3>Measured<\/h3><p class="muted">)[^<]*)/g,
]

function upgradeSection(section: string): string {
  // Early releases saved the player's table without `failure`, and the player crashes if it's absent.
  // A program's text can't match this, because its quotes are escaped.
  const playable = section.replace('"table":{"frames":', '"table":{"failure":[],"frames":')
  return seedMentions.reduce((html, mention) => html.replace(mention, ''), playable)
}

/** Some releases labeled a state in a report as "as-written". The saved section still shows that label. */
function dropRetiredReasons(outcome: object): object {
  return JSON.parse(JSON.stringify(outcome), (key, value) =>
    key === 'reason' && value === 'as-written' ? undefined : value,
  )
}

function upgradeAttempt({ sectionFormat: _, outcome, ...attempt }: Attempt3): object {
  const section = outcome.section && upgradeSection(outcome.section)
  const upgraded = { ...attempt, outcome: { ...dropRetiredReasons(outcome), section } }
  if (attempt.submissionHash !== undefined) return upgraded
  // 1.0.0 saved the submission's hash as `filesHash`, and counted a practice-seed pass from any other folder.
  const hasProgram = attempt.filesHash !== outcome.kind
  return { ...upgraded, submissionHash: attempt.filesHash, ...(hasProgram && { sparesPractice: true }) }
}

import { z } from 'zod'
import { uniqueById } from '../../grading/evaluate/evaluate.ts'
import type { Report } from '../../report/report.ts'
import { reportSchema } from '../../report/report-schema.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { listNamedMistakes } from '../../rules/mistakes/data-mistakes.ts'
import { shippedMatchSchema } from './copies/shipped-match.ts'
import { submissionLimits } from './isolation/files.ts'

/** The worker's only argument, as JSON. `file` is under `root`, and reports call it `displayPath`. */
export type WorkerJob = { task: string; seed: number; root: string; file: string; displayPath: string }

const replySchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('graded'),
    report: reportSchema,
    // An invalid match is dropped, because it must not cost the learner a grade.
    match: shippedMatchSchema.optional().catch(undefined),
    /** HTML for the learner's page. */
    section: z.string().refine(isInertMarkup),
    /** The files that the build loaded, relative to `root`. */
    inputs: z.array(z.string()),
  }),
  z.object({
    kind: z.literal('missing-modules'),
    // The teacher is invited to paste these into a shell.
    modules: z.array(z.string().regex(/^\w[\w.~/-]{0,200}@v[\w.+-]{1,100}$/)).max(200),
  }),
  z.object({ kind: z.literal('missing-file'), detail: z.string().max(500) }),
  z.object({ kind: z.literal('disk-full') }),
  z.object({ kind: z.literal('failed'), detail: z.string().max(500) }),
])

/** What the worker prints, as JSON. */
export type WorkerReply = z.infer<typeof replySchema>

/** Real reports take a few kilobytes. */
const maxReportLength = 256 * 2 ** 10

/** Validates a worker's output, which the submission may have written itself. */
export function parseWorkerReply(stdout: string, job: WorkerJob, grader: Grader): WorkerReply {
  try {
    // Sizes come first, because validation allocates an error for every invalid element of an array.
    const { section, inputs = [], ...fields } = JSON.parse(stdout)
    if (JSON.stringify(fields).length > maxReportLength)
      return { kind: 'failed', detail: `its report exceeded ${maxReportLength / 2 ** 10} kB` }
    const reply = replySchema.parse({ ...fields, section, inputs: inputs.slice(0, submissionLimits.files) })
    if (reply.kind !== 'graded') return reply
    if (isReportOf(reply.report, job, grader) && isConsistent(reply.report)) return reply
  } catch {
    // Malformed output is treated like any other invalid result.
  }
  return { kind: 'failed', detail: 'it returned an invalid result' }
}

/** The overview takes its headings and fixes from these fields, and lists other learners under them. */
function isReportOf(report: Report, job: WorkerJob, { checks, mistakes }: Grader): boolean {
  const listChecks = (list: { id: string; name: string }[]) =>
    JSON.stringify(list.map(({ id, name }) => [id, name]))
  return (
    report.task === job.task &&
    report.file === job.displayPath &&
    report.stars <= checks.filter(({ isStar }) => isStar).length &&
    listChecks(report.checks) === listChecks(uniqueById(checks)) &&
    report.checks.every(({ id, required }) =>
      checks.some((known) => known.id === id && required === !known.isStar),
    ) &&
    report.mistakes.length <= 1 &&
    report.mistakes.every(({ slug, title, fix }) =>
      listNamedMistakes({ mistakes }).some(
        (known) => known.slug === slug && known.title === title && known.fix === fix,
      ),
    )
  )
}

/** Whether the verdict and the stars follow from the rest of the report. */
function isConsistent({
  verdict,
  checks,
  stars,
  fatalError,
  mistakes,
  overBudget,
  isReplay,
}: Report): boolean {
  const required = checks.filter((check) => check.required)
  const hasFailure = required.some(({ status }) => status === 'failed')
  switch (verdict) {
    case 'passed':
      return (
        !hasFailure &&
        required.some(({ status }) => status === 'passed') &&
        stars === checks.filter((check) => !check.required && check.status === 'passed').length &&
        fatalError === '' &&
        mistakes.length === 0 &&
        !overBudget &&
        !isReplay
      )
    case 'violated':
      return stars === 0 && hasFailure && fatalError === ''
    case 'inconclusive':
      return stars === 0 && !hasFailure
    case 'build-error':
    case 'threw':
    case 'stuck':
    case 'out-of-memory':
    case 'budget-exceeded':
      return stars === 0
  }
}

/** Whether the HTML has no links, scripts, handlers or redirects. React escapes every "<" that doesn't start a tag. */
export function isInertMarkup(html: string): boolean {
  return !html.replace(inertTag, '').includes('<')
}

const inertElements =
  'b|button|caption|circle|code|dd|details|div|dl|dt|em|g|h[2-4]|input|label|li|line|ol|p|path|polyline|' +
  'pre|progress|rect|section|small|span|strong|summary|svg|table|tbody|td|text|tfoot|th|thead|title|tr|ul'
const inertTag = new RegExp(
  `</?(${inertElements})( (?!on|href|src)[a-zA-Z][\\w-]*="[^"<>]*")*/?>|<!-- -->|<script type="application/json">[^<]*</script>`,
  'g',
)

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { loadKeyMistakes } from '../../lib/course/study/key-mistakes.ts'
import { loadPrerequisites } from '../../lib/course/study/prerequisites.ts'
import { allTasks } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { findOverflowingLines } from '../render/overflow.ts'
import { expectSuccess, runJson, runWorkbench } from './in-process.ts'
import { collapseWhitespace, createTempDir, escapeSequence, track } from './workbench.ts'

const link = z.object({ text: z.string().min(1), url: z.url() })
const text = z.string().min(1)
const taskNumbers = z.array(z.string().regex(/^\d\.\d$/))
const tasks = taskNumbers.min(1)
const question = z.strictObject({
  id: text,
  number: z.int(),
  question: text,
  challenges: z.array(text),
  keyPoints: z.array(text).min(2).max(4),
  tasks,
  concepts: z.array(text).min(1),
  answer: text,
  weakAnswerMisses: text,
  inWorkbench: text.optional(),
  followUps: z.array(z.strictObject({ question: text, answer: text })).min(1),
  sources: z.array(link).min(1),
})
const mistake = z.strictObject({
  task: z.string(),
  tasks: z.array(z.string()),
  slug: text,
  title: text,
  cause: text,
  fix: text,
  whyItMatters: text.nullable(),
  program: text,
})
const prerequisite = z.strictObject({
  title: text,
  from: tasks,
  tasks,
  practice: z.array(z.string()),
  about: text,
  whoMaySkip: text,
  sources: z.array(link).min(1),
})
const taskDependencies = z.strictObject({
  task: text,
  slug: text,
  title: text,
  optional: z.boolean(),
  buildsOn: taskNumbers,
  ground: taskNumbers,
})
const concept = z.strictObject({
  term: text,
  also: z.array(text),
  tasks,
  text,
  sources: z.array(link).min(1),
})
const reading = z.strictObject({
  title: text,
  by: text,
  year: z.int(),
  url: z.url(),
  tasks,
  about: z.string(),
  lookFor: text,
})

async function listEntries<Entry>(schema: z.ZodType<Entry>, args: string): Promise<Entry[]> {
  return z
    .array(schema)
    .min(1)
    .parse(await runJson(args))
}

describe.concurrent('interview', () => {
  it('lists every question by part into a pipe, with a number that selects its answer', async () => {
    const { stdout, stderr } = await runWorkbench(['interview'])
    expect(stdout).not.toContain('Model answer')
    expect(stdout.match(/(?<=^Part )\d/gm)?.join('')).toBe('012345')
    const all = await listEntries(question, 'interview --all')
    expect(stdout.match(/^[ \d]\d\. /gm)).toHaveLength(all.length)
    expect(stderr).toContain('npx workbench interview 1 --answer')
    const [firstLine] = (await expectSuccess('interview 12 --answer')).split('\n')
    expect(firstLine).toMatch(/^12\. /)
    expect(stdout).toContain(firstLine)
  })

  it('prints one question and answer as plain text in 80 columns', async () => {
    const stdout = await expectSuccess(['interview', '--answer'])
    expect(stdout.match(/^Model answer$/gm)).toHaveLength(1)
    expect(stdout).not.toMatch(escapeSequence)
    expect(findOverflowingLines(stdout.split('\n'), 80)).toEqual([])
  })

  it('prints one or all questions as JSON', async () => {
    expect(await listEntries(question, 'interview')).toHaveLength(1)
    expect((await listEntries(question, 'interview --all')).length).toBeGreaterThan(1)
  })

  it('asks a newcomer nothing about an optional task', async () => {
    for (let draw = 0; draw < 20; draw++) {
      const [drawn] = await listEntries(question, 'interview')
      expect(drawn?.tasks[0]).toMatch(/^[1-4]\./)
    }
  })

  it('filters by task slug', async () => {
    const questions = await listEntries(question, 'interview --task anti-entropy')
    expect(questions.length).toBeGreaterThan(1)
    expect(questions.every(({ tasks }) => tasks.includes('2.4'))).toBe(true)
  })

  it("starts with the question from the task's debrief", async () => {
    const [first] = await listEntries(question, 'interview --task 2.1')
    expect(first?.question).toMatch(/^Each node forwards a value once/)
  })
})

describe.concurrent('mistakes', () => {
  const keyMistakeCount = loadKeyMistakes(findPackageRoot(), track).length

  it('shows only the key mistakes, with causes and with numbers that select them', async () => {
    const { stdout } = await runWorkbench('mistakes', { env: { COLUMNS: '500' } })
    expect(stdout.match(/^\d/gm)).toHaveLength(keyMistakeCount)
    const [second] = await listEntries(mistake, 'mistakes 2')
    expect(stdout).toContain(`2. ${second?.title} (fire-and-forget, task 1.5)\n   ${second?.cause}`)
  })

  it('lists all mistakes by task with --all, about one per line', async () => {
    const { code, stdout } = await runWorkbench('mistakes --all')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^1\.1 .*\n( {2}\S.*\n)* {2}never-forwards +\S/m)
    const all = await listEntries(mistake, 'mistakes')
    const indented = stdout.split('\n').filter((line) => line.startsWith('  '))
    expect(indented.length).toBeLessThan(1.05 * all.length)
    expect(indented.length).toBeGreaterThanOrEqual(all.length)
  })

  it('filters by task, and prints full details', async () => {
    const { stdout } = await runWorkbench('mistakes --task 1.2')
    const all = await listEntries(mistake, 'mistakes --task 1.2')
    expect(stdout.match(/^Cause$/gm)).toHaveLength(all.length)
    for (const { tasks } of all) expect(tasks).toContain('1.2')
  })

  it('prints JSON, with `whyItMatters` for the key mistakes', async () => {
    const all = await listEntries(mistake, 'mistakes')
    expect(all.filter(({ whyItMatters }) => whyItMatters !== null)).toHaveLength(keyMistakeCount)
    expect(all.every(({ program }) => existsSync(program))).toBe(true)
  })

  it('shows one mistake and the command to run it', async () => {
    const { code, stdout } = await runWorkbench('mistakes never-forwards')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^.+\nnever-forwards · Tasks 1\.1, /)
    expect(stdout).toContain('npx workbench mistakes never-forwards --run')
  })

  it('identifies, grades and diagnoses the example program with --run', async () => {
    const cwd = createTempDir()
    const { code, stdout } = await runWorkbench('mistakes never-forwards --run', { cwd })
    expect(code).toBe(0)
    expect(stdout).toMatch(/^✗ 1\.1 .*Likely cause: .*mistakes never-forwards/ms)
    expect(collapseWhitespace(stdout)).toMatch(/npx workbench replay 1\.1-\S+ --file /)
    const [before = ''] = stdout.split(/^✗ 1\.1 /m)
    expect(before).toContain('example')
    const [, file = ''] = /^ {2}(\S+)$/m.exec(before) ?? []
    expect(existsSync(join(cwd, file))).toBe(true)
  })

  it("shows a key mistake's wrong lines and right lines", async () => {
    const { stdout } = await runWorkbench('mistakes no-tie-breaker')
    expect(stdout).toMatch(/^ - .*entry\.ts > current\.ts\) store/m)
    expect(stdout).toMatch(/^ \+ .*entry\.node > current\.node/m)
    expect(stdout).not.toMatch(/Bug:|Repair:|kv_read/)
  })

  it('shows the faulty code if the repair only adds lines', async () => {
    const { stdout } = await runWorkbench('mistakes fire-and-forget')
    expect(stdout).toMatch(/^ +if \(neighbor !== src\) node\.send/m)
    expect(stdout).toMatch(/^ \+ +node\.every/m)
    expect(stdout).not.toContain('Wrong lines')
  })

  it('shows two replicas that diverge without a tie-breaker', async () => {
    const graded = mistake.extend({ report: z.unknown() })
    const [entry] = await listEntries(graded, 'mistakes no-tie-breaker --run')
    expect(entry?.report).toMatchObject({
      mistakes: [{ slug: 'no-tie-breaker', check: 'convergence' }],
      explanation: { picture: { nodes: ['n1', 'n2'] } },
    })
  })

  it('includes the report with --run --json', async () => {
    const graded = mistake.extend({ report: z.looseObject({ verdict: z.literal('violated') }) })
    const [entry] = await listEntries(graded, 'mistakes never-forwards --run')
    expect(entry?.slug).toBe('never-forwards')
  })
})

describe.concurrent('concepts', () => {
  it('lists all terms with their tasks', async () => {
    const { code, stdout } = await runWorkbench('concepts')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^Part 1: .*^Anti-entropy +\d\.\d.*^Part 2: /ms)
  })

  it('ignores case and punctuation in a term', async () => {
    const { stdout } = await runWorkbench('concepts g set')
    expect(stdout).toMatch(/^G-Set\n/)
    expect(stdout).toMatch(/https:\S+\n$/)
  })

  it.each([
    ['version vector', 'Version vectors'],
    ['conflict-free replicated data types', 'CRDT'],
  ])('resolves %j to %s', async (words, term) => {
    expect(await runJson(`concepts ${words}`)).toMatchObject([{ term }])
  })

  it('lists all matches for an ambiguous term', async () => {
    const { code, stdout, stderr } = await runWorkbench('concepts based')
    expect(code).toBe(0)
    expect(stdout).toMatch(/\n\nState-based CRDT .*\nOperation-based CRDT .*\n$/)
    expect(stderr).toContain('npx workbench concepts state-based crdt')
    const terms = await listEntries(concept, 'concepts based')
    expect(terms.map(({ term }) => term)).toEqual(['State-based CRDT', 'Operation-based CRDT'])
  })

  it('filters the JSON by task', async () => {
    const all = await listEntries(concept, 'concepts')
    const filtered = await listEntries(concept, 'concepts --task 2.4')
    expect(filtered.length).toBeLessThan(all.length)
  })
})

describe.concurrent('prerequisites', () => {
  const outputSchema = z.strictObject({
    prerequisites: z.array(prerequisite).min(1),
    tasks: z.array(taskDependencies).min(1),
  })
  const loadJson = async (args = '') => outputSchema.parse(await runJson(`prerequisites ${args}`))

  it('prints every prerequisite, then the task dependencies', async () => {
    const stdout = await expectSuccess(['prerequisites'])
    expect(stdout).toMatch(/^Reading TypeScript\n/)
    for (const { title } of loadPrerequisites(findPackageRoot(), track))
      expect(stdout).toContain(`${title}\n`)
    expect(stdout).toMatch(/^ {2}4\.5 kv-benchmark +4\.3\b/m)
    expect(stdout).not.toMatch(escapeSequence)
    expect(findOverflowingLines(stdout.split('\n'), 80)).toEqual([])
  })

  it('filters by task', async () => {
    const { stdout } = await runWorkbench('prerequisites --task fanout-probability')
    expect(stdout).toContain('A little probability\n')
    expect(await expectSuccess(['prerequisites', '1.1'])).not.toContain('A little probability')
    expect(stdout).toMatch(/2\.2 .*\n\n {2}1\.1 .*\n {2}2\.1 .*\n$/)
  })

  it('prints JSON for all tasks or for one', async () => {
    const all = await loadJson()
    expect(all.tasks.map(({ task }) => task)).toEqual(allTasks(track).map(({ number }) => number))
    expect(all.tasks.filter(({ optional }) => optional).map(({ slug }) => slug)).toEqual([
      'echo',
      'swim',
      'phi-accrual',
      'orset',
      'last-seat',
      'pn-counter',
      'bounded-packets',
    ])
    const { prerequisites, tasks } = await loadJson('--task 4.4')
    expect(prerequisites.map(({ title }) => title)).toContain('JSON requests and replies')
    expect(tasks).toMatchObject([
      { task: '4.4', buildsOn: ['4.3'], ground: ['1.1', '1.3', '2.1', '2.3', '4.1', '4.3'] },
    ])
  })
})

describe.concurrent('reading', () => {
  it('prints every entry as text and as JSON', async () => {
    const entries = await listEntries(reading, 'reading')
    expect((await expectSuccess('reading')).match(/^What to look for$/gm)).toHaveLength(entries.length)
  })
})

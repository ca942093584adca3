import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { summarizeClass, summarizeRecord } from '../../../../lib/extras/classroom/gradebook/overview.ts'
import { renderClassPage } from '../../../../lib/extras/classroom/pages/class-page.tsx'
import type { ClassManifest, ClassOutcome } from '../../../../lib/extras/classroom/records/records.ts'
import { pageFile } from '../../../../lib/extras/classroom/report-folder.ts'
import type { Report } from '../../../../lib/report/report.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { passedReport, violatedReport } from '../../../render/reports.ts'
import {
  findAxeViolations,
  hasBrowser,
  hasScrollHint,
  measurePhoneOverflow,
  setUpBrowser,
} from '../../../support/browser.ts'

const graded = (report: Report): ClassOutcome => ({ kind: 'graded', section: '', report })
const passed = graded({ ...passedReport, stars: 0 })
const starred = graded({ ...passedReport, stars: 2 })
const failed = graded({ ...violatedReport, stars: 1 })
const missing: ClassOutcome = { kind: 'missing', why: '' }
const refused: ClassOutcome = { kind: 'refused', why: '' }

const titles = ['Title 1', 'Title 2']

/** Each learner has one outcome per task, from 1.1 up. */
function writePage(results: Record<string, ClassOutcome[]>): string {
  const records = Object.entries(results).flatMap(([learner, outcomes]) =>
    outcomes.map((outcome, index) => ({
      learner,
      task: `1.${index + 1}`,
      title: titles[index] ?? 'Handle Network Partition Healing and Resynchronization',
      outcome,
    })),
  )
  const manifest: ClassManifest = {
    format: 'gossip-workbench-class/5',
    version: '',
    isolation: 'bubblewrap',
    tasks: [],
    entries: [],
    emails: {},
    attempts: {},
    isFinished: true,
    files: [],
  }
  const html = renderClassPage(summarizeClass(records.map(summarizeRecord), manifest, []))
  return join(createTempDir({ 'index.html': html }), 'index.html')
}

const smallClass = {
  Zoe: [passed, failed],
  s10: [failed, failed],
  s2: [starred, passed],
  Émile: [missing, refused],
}

const listNames = (page: Page) => page.locator('#learners th').allTextContents()

describe.skipIf(!hasBrowser)('the class page', () => {
  const open = setUpBrowser()

  it('shows task names, totals and mistakes without JavaScript, and no dead buttons', async () => {
    const { page } = await open(writePage(smallClass), { javaScriptEnabled: false })
    const rows = await page.locator('tr').all()
    expect(await Promise.all(rows.map((row) => row.locator('th, td').allTextContents()))).toEqual([
      ['Learner', 'Passed', 'Stars', '1.1 Title 1', '1.2 Title 2'],
      ['Total passed', '3', '2', '2', '1'],
      ['Total failed', '', '', '1', '2'],
      ['Émile', '0/2', '0', '–', '?'],
      ['s2', '2/2', '2', '✓★★', '✓'],
      ['s10', '0/2', '0', '✗', '✗'],
      ['Zoe', '1/2', '0', '✓', '✗'],
    ])
    expect(await page.locator('button').count()).toBe(0)

    const commonest = page.locator('#mistakes li').first()
    expect(await commonest.locator('.count').textContent()).toBe('2 learners')
    expect(await commonest.textContent()).toContain(violatedReport.mistakes[0]?.fix.replaceAll('`', ''))
    const links = await commonest.locator('a').all()
    expect(await Promise.all(links.map((link) => link.getAttribute('href')))).toEqual(
      ['s10', 'Zoe'].map((learner) => `${pageFile(learner)}#1.2`),
    )
  })

  it('sorts by each column from the keyboard, and breaks ties by name', async () => {
    const { page, problems } = await open(writePage(smallClass))
    for (const [column, order, names] of [
      ['Learner', 'descending', ['Zoe', 's10', 's2', 'Émile']],
      ['Passed', 'ascending', ['Émile', 's10', 'Zoe', 's2']],
      ['Passed', 'descending', ['s2', 'Zoe', 'Émile', 's10']],
      ['Stars', 'ascending', ['Émile', 's10', 'Zoe', 's2']],
      ['1.1 Title 1', 'ascending', ['s10', 'Émile', 'Zoe', 's2']],
      ['Learner', 'ascending', ['Émile', 's2', 's10', 'Zoe']],
    ] as const) {
      await page.locator('button', { hasText: column }).focus()
      await page.keyboard.press('Enter')
      expect(await listNames(page)).toEqual(names)
      expect(await page.locator('[aria-sort]').allTextContents()).toEqual([column])
      expect(await page.locator('[aria-sort]').getAttribute('aria-sort')).toBe(order)
    }
    expect(problems).toEqual([])
  })

  it('shows hostile names as text, links only to local pages, and passes axe', async () => {
    const names = [
      '"><img src=//example.com/x onerror=alert(1)>',
      '</table><script>alert(1)</script>',
      'javascript:alert(1)',
      '//example.com',
    ]
    const outcomes = [failed, starred, missing, refused, failed, passed]
    const { page, problems } = await open(
      writePage(Object.fromEntries(names.map((name) => [name, outcomes]))),
    )
    expect((await listNames(page)).sort()).toEqual(names.sort())
    expect(await page.locator('main :is(img, script)').count()).toBe(0)
    expect(await page.evaluate("[...document.links].every((link) => link.href.startsWith('file:///'))")).toBe(
      true,
    )
    expect(await findAxeViolations(page)).toEqual([])
    expect(problems).toEqual([])
  })

  it('links to pages of results above 500 learners, and still totals the whole class', async () => {
    const learners = Array.from({ length: 501 }, (_, index) => [`s${index}`, [failed]])
    const { page, problems } = await open(writePage(Object.fromEntries(learners)))
    expect(await page.locator('#results a').allTextContents()).toEqual(['s0 to s499', 's500 to s500'])
    expect(await page.locator('#totals td').last().textContent()).toBe('501')
    expect(await page.locator('#mistakes a').count()).toBe(200)
    expect(await page.locator('button').count()).toBe(0)
    expect(problems).toEqual([])
  })

  it('shows two tasks on a phone without scrolling', async () => {
    const results = { ...smallClass, 'Maria de los Angeles Fernandez': [starred, failed] }
    const { page } = await open(writePage(results), { viewport: { width: 390, height: 800 } })
    const overflow = "((box) => box.scrollWidth - box.clientWidth)(document.querySelector('.scroll'))"
    expect(await page.evaluate(overflow)).toBe(0)
    expect(await hasScrollHint(page, '.scroll')).toBe(false)
    expect(await page.getByRole('columnheader', { name: '1.2 Title 2' }).count()).toBe(1)
  })

  it('fits 200 learners and 19 tasks on a phone, a laptop and paper', async () => {
    const outcomes = Array.from({ length: 19 }, (_, task) => (task % 3 === 0 ? failed : starred))
    const learners = Array.from({ length: 200 }, (_, index) => [`${'long'.repeat(20)}${index}`, outcomes])
    const { page } = await open(writePage(Object.fromEntries(learners)))
    expect(await page.locator('#mistakes a').count()).toBe(7 * 200)
    expect(await measurePhoneOverflow(page)).toBe(0)
    await expect.poll(() => hasScrollHint(page, '.scroll')).toBe(true)
    await page.setViewportSize({ width: 1280, height: 900 })
    const overflow = "((box) => box.scrollWidth - box.clientWidth)(document.querySelector('.scroll'))"
    expect(await page.evaluate(overflow)).toBe(0)
    // A4 within the default margins.
    const width = 718
    await page.emulateMedia({ media: 'print' })
    await page.setViewportSize({ width, height: 1000 })
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width)
  })
})

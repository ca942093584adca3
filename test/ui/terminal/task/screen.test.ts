import { beforeAll, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { readTaskSections } from '../../../../lib/course/track/task-sections.ts'
import { preloadMarkdown } from '../../../../lib/ui/terminal/hooks/use-markdown.ts'
import { violatedReport } from '../../text/report/reports.ts'
import { fakeServices } from '../fakes.ts'
import { renderApp } from '../render.tsx'

beforeAll(preloadMarkdown)

it.each(allTasks(loadTrack(findPackageRoot())))('fits the overview of $number in 80×24', async (task) => {
  const sections = readTaskSections(task)
  const { press } = await renderApp(fakeServices({ readTask: () => sections }))
  const frame = await press('enter')
  expect(frame).not.toMatch(/↓ \d+ more/)
  for (const { name } of sections.checks) expect(frame).toContain(name)
})

it("shows each check's last result", async () => {
  const checks = violatedReport.checks.map(({ name, required }) => ({ name, gold: !required, rule: '' }))
  const { press } = await renderApp(
    fakeServices({
      readTask: () => ({ overview: '', details: '', checks }),
      lastResult: () => ({ report: violatedReport }),
    }),
  )
  const frame = await press('enter')
  const glyphs = { passed: '✓', failed: '✗', skipped: '–' }
  for (const { name, status } of violatedReport.checks.filter(({ required }) => required))
    expect(frame).toContain(`${glyphs[status]} ${name}`)
})

it('opens the details with tab, and closes them with esc', async () => {
  const { press } = await renderApp(fakeServices())
  expect(await press('enter', 'tab', 'end')).toContain('Paragraph 20')
  expect(await press('esc')).toContain('n1 ── n2')
})

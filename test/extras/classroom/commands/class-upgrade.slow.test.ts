import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { hasBrowser, setUpBrowser } from '../../../support/browser.ts'

describe.skipIf(!hasBrowser)('a section that 1.0.0 saved', () => {
  const open = setUpBrowser()

  it("plays its run and its table with today's script", async () => {
    const cwd = createTempDir()
    cpSync(join(import.meta.dirname, '../../../stored/class/1.0.0'), cwd, { recursive: true })
    expect(await runWorkbench('class merge shard --report report', { cwd })).toMatchObject({ code: 0 })
    const { page, problems } = await open(join(cwd, 'report/bob.html'))
    const section = page.locator('[id="1.1"]')
    const seekToEnd = async () => {
      await section.getByRole('slider').press('End')
      return section.locator('.now').textContent()
    }
    await expect.poll(seekToEnd).not.toBe('0 ms')
    expect(await section.locator('.propagation').count()).toBe(1)
    expect(await page.locator('nav li').count()).toBe(await page.locator('section').count())
    expect(problems).toEqual([])
  })
})

describe.skipIf(!hasBrowser)('a failure that an earlier release saved', () => {
  const open = setUpBrowser()

  it.each(['3.2.3', '4.0.0'])("keeps its table's values and crosses, from %s", async (release) => {
    const cwd = createTempDir({ 'late/eve/0.1.ts': 'export default () => {}' })
    const stored = release === '4.0.0' ? '4.0.0/failure' : `${release}/report`
    cpSync(join(import.meta.dirname, '../../../stored/class', stored), join(cwd, 'report'), {
      recursive: true,
    })
    expect(
      await runWorkbench('class late --task 0.1 --report report --no-require-isolation', { cwd }),
    ).toMatchObject({ code: 0 })
    const file = join(cwd, 'report/bob.html')
    const cells = '[id="1.1"] .history td[data-divider]'
    // Without scripts, the page has the table as that release drew it.
    const { page: saved } = await open(file, { javaScriptEnabled: false })
    const { page, problems } = await open(file)
    await page.locator('[id="1.1"] .step').waitFor()
    expect(await saved.locator(cells).allTextContents()).toContain('1111')
    expect(await page.locator(cells).allTextContents()).toEqual(await saved.locator(cells).allTextContents())
    expect(await page.locator(`${cells} .bad`).allTextContents()).toEqual(
      await saved.locator(`${cells}.bad`).allTextContents(),
    )
    expect(problems).toEqual([])
  })
})

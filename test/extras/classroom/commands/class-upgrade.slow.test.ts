import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { expectSuccess } from '../../../cli/in-process.ts'
import { createTempDir } from '../../../cli/workbench.ts'
import { hasBrowser, setUpBrowser } from '../../../support/browser.ts'

describe.skipIf(!hasBrowser)('a section that 1.0.0 saved', () => {
  const open = setUpBrowser()

  it("plays its run and its table with today's script", async () => {
    const cwd = createTempDir()
    cpSync(join(import.meta.dirname, '../../../stored/class/1.0.0'), cwd, { recursive: true })
    await expectSuccess('class merge shard --report report', { cwd })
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

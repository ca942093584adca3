import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, it } from 'vitest'
import { formatTime } from '../../../../lib/common/format.ts'
import type { RunData } from '../../../../lib/extras/web/player/run-data.ts'
import { expectSuccess, runWorkbench } from '../../../cli/in-process.ts'
import { createTempDir, programPath } from '../../../cli/workbench.ts'
import {
  findAxeViolations,
  hasBrowser,
  measurePhoneOverflow,
  setUpBrowser,
} from '../../../support/browser.ts'
import { isWindows } from '../../../support/platform.ts'
import { readProgram } from '../../../support/program-files.ts'

const attack = '</script><!--<script>alert(1)</script><img src=//a.test onerror=alert(2)>'

/** Puts the attack in its source, logs, messages, stored values and an error. */
const hostile = `// ${attack}
const attack = ${JSON.stringify(`${attack}\ud800\r\0`)}
export default (node) => {
  const seen = []
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => {
    if (seen.length > 0) throw new Error(attack)
    seen.push(message, attack)
    node.log(attack)
    node.send(attack, { type: attack })
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: seen }))
}
`
const hostileName = isWindows ? "a&b'.js" : '<img src=x onerror=alert(3)>.js'
const noRetries = readFileSync(programPath('1.5', 'mistakes/fire-and-forget.ts'), 'utf8')

describe.skipIf(!hasBrowser)('in a browser', () => {
  const cwd = createTempDir({
    'mine.ts': noRetries,
    [hostileName]: hostile,
    'stale.ts': readProgram('2.4-stale-cache.ts'),
    'in/ada/0.1.ts': `// ${attack}\nconst = 1\n`,
    'in/ada/1.1.js': hostile,
    'in/ada/1.2.ts': noRetries,
    'in/ada/1.5.ts': noRetries,
  })
  const open = setUpBrowser()
  const failure = join(cwd, 'failure.html')

  beforeAll(async () => {
    await runWorkbench('report 1.5-partitioned-line-s1001-min --file mine.ts --out failure.html', { cwd })
  })

  const readClock = (page: Page) => page.locator('.now').textContent()
  const readCells = (page: Page) =>
    page.locator('.propagation [aria-current] td[data-divider]').allTextContents()
  const readExcerpt = (page: Page) => page.locator('.excerpt:visible').allTextContents()

  it('a failure has no errors, requests, axe violations or overflow', async () => {
    const { page, problems } = await open(failure)
    expect(await findAxeViolations(page)).toEqual([])
    expect(await measurePhoneOverflow(page)).toBe(0)
    expect(problems).toEqual([])
    expect(readFileSync(failure).length).toBeLessThan(1_000_000)
  })

  it('an event moves the clock, the table and the source line', async () => {
    const { page } = await open(failure)
    const slider = page.getByRole('slider', { name: 'Time' })
    await slider.press('Home')
    expect(await readCells(page)).toEqual([])

    await page.locator('.event:has(.arrow.dropped) label').click()
    expect(await readCells(page)).toEqual(['1111', '·'])
    const line = (await page.locator('.source [aria-current]').textContent())?.trim() ?? 'no line'
    expect(await readExcerpt(page)).toEqual([expect.stringContaining(line)])
    expect(await page.locator('.network .packet.bad').count()).toBe(1)
  })

  it('each of two steps at one instant has its own row of the table', async () => {
    const cwd = createTempDir({ 'mine.ts': readProgram('1.2-own-root.ts') })
    await runWorkbench('report 1.2-generated-s1006-min --file mine.ts --out a.html', { cwd })
    const { page } = await open(join(cwd, 'a.html'))
    const readRow = () => page.locator('.history [aria-current]').textContent()
    await expect.poll(readRow).toContain('n1 sent n3 a redundant copy')
    await page.getByRole('button', { name: 'Next step' }).click()
    await expect.poll(readRow).toContain('n3 sends 1111 to n1')
  })

  it('the player and the explanation stay on the same event, and the buttons stay in place', async () => {
    await runWorkbench('report 2.4-same-size-s1001-min --file stale.ts --out stale.html', { cwd })
    const { page, problems } = await open(join(cwd, 'stale.html'), { viewport: { width: 390, height: 800 } })
    const expectEvent = async (seconds: number, text: string) => {
      const selected = page.locator('.event:has(:checked)')
      await expect.poll(() => page.locator('.step').textContent()).toContain(text)
      expect(await selected.textContent()).toContain(text)
      const times = [await readClock(page), await selected.locator('.time').textContent()]
      expect(times.map((time) => Number.parseFloat(time ?? ''))).toEqual([seconds, seconds])
    }
    await expectEvent(7.1, 'n2 had [1111]')
    const back = page.getByRole('button', { name: 'Previous step' })
    await back.scrollIntoViewIfNeeded()
    const { x = 0, y = 0 } = (await back.boundingBox()) ?? {}
    await page.mouse.click(x + 18, y + 18)
    await expectEvent(7.1, 'sent digest to n2')
    await page.mouse.click(x + 18, y + 18)
    await expectEvent(1.9, 'n1 had [1111]')
    expect(await readExcerpt(page)).toEqual([expect.stringContaining('n1 handles digest')])
    expect(Math.abs(((await back.boundingBox())?.y ?? 0) - y)).toBeLessThan(2)

    await page.getByRole('slider').press('End')
    await expect.poll(() => page.locator('.event:has(:checked)').textContent()).toContain('n2 had [1111]')
    await page.getByRole('radio', { checked: true }).press('ArrowUp')
    await expectEvent(7.1, 'sent digest to n2')
    expect(problems).toEqual([])
  })

  it("opens on the explanation's event, and steps on to the end of the failure", async () => {
    const { page } = await open(failure)
    await expect.poll(() => page.locator('.network .packet.bad').count()).toBe(1)
    expect(await page.locator('.event:has(:checked) .arrow.dropped').count()).toBe(1)
    for (let press = 0; press < 3; press++) await page.getByRole('button', { name: 'Next step' }).click()
    expect(await readCells(page)).toEqual(['1111', '✗'])
  })

  it('the keyboard steps and plays', async () => {
    const { page } = await open(failure)
    const slider = page.getByRole('slider', { name: 'Time' })
    await slider.press('Home')
    const start = await readClock(page)
    const visited = []
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp']) {
      await slider.press(key)
      visited.push(await page.locator('.network .focus').count())
    }
    // The client's request highlights no link, and the dropped message does.
    expect(visited).toEqual([0, 1, 0])
    await slider.press('Space')
    await expect.poll(() => readClock(page)).not.toBe(start)
    await slider.press('Space')
    expect(await page.locator('.play').textContent()).toBe('Play')
  })

  it('with reduced motion, playback jumps between events', async () => {
    const { page } = await open(failure, { reducedMotion: 'reduce' })
    await page.clock.install()
    const { timeline } = JSON.parse((await page.locator('script[type]').textContent()) ?? '') as RunData
    const eventTimes = timeline.map(({ at }) => formatTime(at))
    await page.getByRole('button', { name: 'Play' }).click()
    const shown = new Set<string | null>()
    for (let second = 0; second < 5; second++) {
      await page.clock.runFor(1000)
      shown.add(await readClock(page))
    }
    expect(shown.size).toBeGreaterThan(1)
    expect(eventTimes).toEqual(expect.arrayContaining([...shown]))
  })

  it('the failure is readable without JavaScript, and in print', async () => {
    const { page } = await open(failure, { javaScriptEnabled: false })
    expect(await readCells(page)).toEqual(['1111', '✗'])
    expect(await readExcerpt(page)).toEqual([expect.stringContaining('node.send(')])
    const readSelected = () => page.getByRole('radio', { checked: true }).inputValue()
    const opening = await readSelected()
    await page.getByRole('radio', { checked: true }).press('ArrowDown')
    expect(await readSelected()).not.toBe(opening)
    expect(await readExcerpt(page)).toHaveLength(1)
    expect(
      await page
        .getByRole('heading', { name: "Likely cause: Lost values aren't resent in time" })
        .isVisible(),
    ).toBe(true)
    await page.emulateMedia({ media: 'print' })
    const [box, code] = await Promise.all(
      ['.source .scroll', '.source pre'].map((selector) => page.locator(selector).boundingBox()),
    )
    expect(box?.height).toBe(code?.height)
  })

  it('hostile strings are shown as text', async () => {
    await expectSuccess(['report', '1.1-line-of-5-s1001', '--file', hostileName, '--out', 'hostile.html'], {
      cwd,
    })
    const { page, problems } = await open(join(cwd, 'hostile.html'))
    for (const panel of ['.verdict', '.events', '.source'])
      expect(await page.locator(panel).textContent()).toContain(attack)
    expect(await page.getByRole('group', { name: 'Propagation table' }).textContent()).toContain(
      '"</scri..."#',
    )
    expect(await page.locator('.source .panel-head p').textContent()).toBe(hostileName)
    expect(await page.locator('.source [aria-current]').textContent()).toContain('throw new Error')
    await page.getByRole('slider').press('Home')
    await expect.poll(() => page.locator('.source [aria-current]').count()).toBe(0)
    expect(await page.locator('img').count()).toBe(0)
    expect(await measurePhoneOverflow(page)).toBe(0)
    expect(problems).toEqual([])
  })

  it("a learner's page has a summary, a build error's code, one script, and a clock for each task", async () => {
    await runWorkbench('class in --seed 1 --report out', { cwd })
    const { page, problems } = await open(join(cwd, 'out', 'ada.html'))
    expect(await page.locator('script:not([type])').count()).toBe(1)
    const summary = page.getByRole('navigation', { name: 'Summary' })
    expect(await summary.locator('h2').textContent()).toBe('Passed 0 of 4')
    expect(await summary.locator('li').first().textContent()).toMatch(/^✗ does not build0\.1 /)
    expect(await summary.locator('li').last().textContent()).toContain('Converges within 5 s of healing')
    const code = page.locator('[id="0.1"] pre:visible')
    expect(await code.textContent()).toContain(`${attack}\n> 2 | const = 1`)
    await summary.getByRole('link').last().click()
    expect(await page.locator(':target').getAttribute('id')).toBe('1.5')
    const readClocks = () => page.locator('.now').allTextContents()
    const clocks = await readClocks()
    expect(clocks.length).toBeGreaterThan(1)
    await page.getByRole('slider').last().press('Home')
    await expect.poll(async () => (await readClocks()).at(-1)).not.toBe(clocks.at(-1))
    expect((await readClocks())[0]).toBe(clocks[0])
    expect(await page.locator('[id="1.2"] .event :checked').count()).toBe(1)
    expect(problems).toEqual([])
  })
})

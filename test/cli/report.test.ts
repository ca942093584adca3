import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findExecutable } from '../support/find-executable.ts'
import { expectUsageError, runWorkbench } from './in-process.ts'
import { type CommandResult, createDirWithWorkspace, createTempDir } from './workbench.ts'

/** Never forwards values, and logs an HTML injection attempt. */
const program = `export default (node) => {
  const seen = new Set()
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    node.log('<img src="http://127.0.0.1:9/" onerror="document.title=1"></script><script>document.title=2</script>')
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
`
const runId = '1.1-line-of-5-s1001'
const folder = createTempDir({ 'mine.js': program })
const file = join(folder, 'pages', 'why.html')
let result: CommandResult

beforeAll(async () => {
  result = await runWorkbench(['report', runId, '--file', 'mine.js', '--out', 'pages/why.html'], {
    cwd: folder,
  })
})

describe('report', () => {
  it('writes the page to --out', () => {
    expect(result).toEqual({ code: 0, stdout: `Wrote ${join('pages', 'why.html')}.\n`, stderr: '' })
    expect(readFileSync(file, 'utf8')).toContain('Every value reaches every node')
  })

  it('replaces an earlier report, but not an unrelated page', async () => {
    const cwd = createTempDir({
      'mine.js': program,
      'old.html': readFileSync(file, 'utf8'),
      [`${runId}.html`]: 'mine',
    })
    const args = ['report', runId, '--file', 'mine.js']
    expect((await runWorkbench([...args, '--out', 'old.html'], { cwd })).code).toBe(0)
    expect((await runWorkbench(args, { cwd })).code).toBe(2)
    expect(readFileSync(join(cwd, `${runId}.html`), 'utf8')).toBe('mine')
  })

  it("doesn't overwrite a program", async () => {
    await expectUsageError(`report ${runId} --file mine.js --out mine.js`, 'no-page', folder)
    expect(readFileSync(join(folder, 'mine.js'), 'utf8')).toBe(program)
  })

  it('fails if nothing has been graded', async () => {
    await expectUsageError('report', 'not-graded', await createDirWithWorkspace())
  })
})

const executablePath = findExecutable(
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
)

describe.skipIf(executablePath === undefined)('in a browser, the page', () => {
  let browser: Browser
  let page: Page
  const browserEvents: string[] = []

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: executablePath as string })
    page = await browser.newPage({ viewport: { width: 1100, height: 900 }, colorScheme: 'light' })
    page.on('console', (message) => browserEvents.push(message.text()))
    page.on('pageerror', (error) => browserEvents.push(error.message))
    page.on('request', (request) => browserEvents.push(request.url()))
    await page.goto(pathToFileURL(file).href)
  })
  afterAll(() => browser?.close())

  it('makes no network requests and escapes logged HTML', async () => {
    expect(await page.locator('.moment pre').first().textContent()).toContain('logs   <img src="http://127')
    expect(browserEvents).toEqual([pathToFileURL(file).href])
    expect(await page.title()).toMatch(/^Gossip Workbench: /)
  })

  it('syncs the network, steps and messages with the slider', async () => {
    const readView = async () => ({
      network: await page.locator('.moment pre').first().textContent(),
      step: await page.locator('.why [aria-current=step]').textContent(),
      later: await page.locator('.messages.w76 .later').count(),
    })
    const slider = page.getByRole('slider', { name: 'Time' })
    await slider.press('Home')
    const first = await readView()
    await slider.press('End')
    const last = await readView()
    expect(last.network).not.toBe(first.network)
    expect(last.step).not.toBe(first.step)
    expect([first.later > 0, last.later]).toEqual([true, 0])
    await page.locator('.why button').first().click()
    expect(await readView()).toEqual(first)
  })

  it("doesn't clip messages when printed", async () => {
    await page.emulateMedia({ media: 'print' })
    const limit = await page.evaluate('getComputedStyle(document.querySelector(".messages")).maxHeight')
    await page.emulateMedia({ media: 'screen' })
    expect(limit).toBe('none')
  })

  it('supports narrow screens and dark mode', async () => {
    const background = () => page.evaluate<string>('getComputedStyle(document.body).backgroundColor')
    const light = await background()
    await page.setViewportSize({ width: 360, height: 700 })
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await background()).not.toBe(light)
    expect(await page.evaluate<number>('document.documentElement.scrollWidth')).toBeLessThanOrEqual(360)
    const pictures = await page.locator('.moment pre').all()
    const visibility = await Promise.all(pictures.map((picture) => picture.isVisible()))
    expect(visibility).toEqual([false, true])
  })
})

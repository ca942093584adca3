import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findExecutable } from '../support/find-executable.ts'
import { runWorkbench } from './in-process.ts'
import { type CommandResult, createDirWithWorkspace, createTempDir } from './workbench.ts'

/** Stores a value, forwards none, and logs what would be markup. */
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
const run = '1.1-line-of-5-s1001'
const folder = createTempDir({ 'mine.js': program })
const file = join(folder, 'pages', 'why.html')
let ended: CommandResult

beforeAll(async () => {
  ended = await runWorkbench(['report', run, '--file', 'mine.js', '--out', 'pages/why.html'], { cwd: folder })
})

describe('the page of a run', () => {
  it('is written where it was asked for', () => {
    expect(ended).toEqual({ code: 0, stdout: `Wrote ${join('pages', 'why.html')}.\n`, stderr: '' })
    expect(readFileSync(file, 'utf8')).toContain('Every value reaches every node')
  })

  it('replaces an earlier report, but not an unrelated page', async () => {
    const cwd = createTempDir({
      'mine.js': program,
      'old.html': readFileSync(file, 'utf8'),
      [`${run}.html`]: 'mine',
    })
    const args = ['report', run, '--file', 'mine.js']
    expect((await runWorkbench([...args, '--out', 'old.html'], { cwd })).code).toBe(0)
    expect((await runWorkbench(args, { cwd })).code).toBe(2)
    expect(readFileSync(join(cwd, `${run}.html`), 'utf8')).toBe('mine')
  })

  it('is not put in the place of a program', async () => {
    const { code, stderr } = await runWorkbench(['report', run, '--file', 'mine.js', '--out', 'mine.js'], {
      cwd: folder,
    })
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: expect.stringMatching(/^"mine\.js" should end in \.html/),
    })
    expect(readFileSync(join(folder, 'mine.js'), 'utf8')).toBe(program)
  })

  it('waits for a grading where there is none', async () => {
    const { code, stderr } = await runWorkbench(['report'], { cwd: await createDirWithWorkspace() })
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: 'There is no grading to show yet. Grade your program first: npx workbench grade 1.1\n',
    })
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
  const heard: string[] = []

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: executablePath as string })
    page = await browser.newPage({ viewport: { width: 1100, height: 900 }, colorScheme: 'light' })
    page.on('console', (message) => heard.push(message.text()))
    page.on('pageerror', (error) => heard.push(error.message))
    page.on('request', (request) => heard.push(request.url()))
    await page.goto(pathToFileURL(file).href)
  })
  afterAll(() => browser?.close())

  it('asks for nothing but itself, and takes no text for markup', async () => {
    expect(await page.locator('.moment pre').first().textContent()).toContain('logs   <img src="http://127')
    expect(heard).toEqual([pathToFileURL(file).href])
    expect(await page.title()).toBe('Gossip Workbench')
  })

  it('moves the network, the steps and the messages with one slider', async () => {
    const shown = async () => ({
      network: await page.locator('.moment pre').first().textContent(),
      step: await page.locator('.why [aria-current=step]').textContent(),
      later: await page.locator('.messages.w76 .later').count(),
    })
    const slider = page.getByRole('slider', { name: 'Time' })
    await slider.press('Home')
    const first = await shown()
    await slider.press('End')
    const last = await shown()
    expect(last.network).not.toBe(first.network)
    expect(last.step).not.toBe(first.step)
    expect([first.later > 0, last.later]).toEqual([true, 0])
    await page.locator('.why button').first().click()
    expect(await shown()).toEqual(first)
  })

  it('cuts no messages off on paper', async () => {
    await page.emulateMedia({ media: 'print' })
    const limit = await page.evaluate('getComputedStyle(document.querySelector(".messages")).maxHeight')
    await page.emulateMedia({ media: 'screen' })
    expect(limit).toBe('none')
  })

  it('fits a narrow screen, and turns dark with it', async () => {
    const background = () => page.evaluate<string>('getComputedStyle(document.body).backgroundColor')
    const light = await background()
    await page.setViewportSize({ width: 360, height: 700 })
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await background()).not.toBe(light)
    expect(await page.evaluate<number>('document.documentElement.scrollWidth')).toBeLessThanOrEqual(360)
    const pictures = await page.locator('.moment pre').all()
    const seen = await Promise.all(pictures.map((picture) => picture.isVisible()))
    expect(seen).toEqual([false, true])
  })
})

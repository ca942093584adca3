import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import type { AxeResults } from 'axe-core'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'
import { afterAll } from 'vitest'
import { findExecutable } from './find-executable.ts'

const executablePath = findExecutable(
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
)

export const hasBrowser = executablePath !== undefined

/** `problems` collects console messages, uncaught errors, dialogs and requests for anything but the page itself. */
export type OpenedPage = { page: Page; problems: string[] }

/** Call it in a `describe` block. The returned function opens an HTML file in a browser that the block shares. */
export function setUpBrowser(): (file: string, options?: BrowserContextOptions) => Promise<OpenedPage> {
  let browser: Promise<Browser> | undefined
  afterAll(async () => (await browser)?.close())
  return async (file, options) => {
    browser ??= chromium.launch({ executablePath: executablePath as string })
    const page = await (await browser).newPage({ viewport: { width: 1280, height: 900 }, ...options })
    const url = pathToFileURL(file).href
    const problems: string[] = []
    page.on('console', (message) => problems.push(`console: ${message.text()}`))
    page.on('pageerror', (error) => problems.push(`error: ${error.message}`))
    page.on('dialog', (dialog) => {
      problems.push(`dialog: ${dialog.message()}`)
      return dialog.dismiss()
    })
    page.on('request', (request) => {
      if (request.url() !== url) problems.push(`request: ${request.url()}`)
    })
    await page.goto(url)
    return { page, problems }
  }
}

/** The serious and critical axe violations in the light and the dark color scheme. */
export async function findAxeViolations(page: Page): Promise<string[]> {
  // The page's CSP would block a script element, but doesn't apply to `evaluate`.
  await page.evaluate((createRequire(import.meta.url)('axe-core') as { source: string }).source)
  const found: string[] = []
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    const violations = await page.evaluate<AxeResults['violations']>(
      "axe.run({ resultTypes: ['violations'] }).then(({ violations }) => violations)",
    )
    for (const { id, impact, nodes } of violations)
      if (impact === 'serious' || impact === 'critical')
        found.push(...nodes.map(({ html }) => `${colorScheme}: ${id}: ${html}`))
  }
  return found
}

/** How many pixels the page scrolls sideways on a phone. */
export async function measurePhoneOverflow(page: Page): Promise<number> {
  const width = 375
  await page.setViewportSize({ width, height: 700 })
  return (await page.evaluate<number>('document.documentElement.scrollWidth')) - width
}

/** The words in the matching elements that are split across lines, or that reach outside the window. */
export function findBrokenWords(page: Page, selector: string): Promise<string[]> {
  return page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].flatMap((element) => {
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
    const broken = []
    while (texts.nextNode())
      for (const { 0: word, index } of texts.currentNode.data.matchAll(/\\w+/g)) {
        const range = new Range()
        range.setStart(texts.currentNode, index)
        range.setEnd(texts.currentNode, index + word.length)
        const [box, ...others] = range.getClientRects()
        if (box && (others.length > 0 || box.left < 0 || box.right > innerWidth)) broken.push(word)
      }
    return broken
  })`)
}

/** Whether the first matching scroller says that it scrolls sideways. */
export function hasScrollHint(page: Page, selector: string): Promise<boolean> {
  return page.evaluate(
    `parseFloat(getComputedStyle(document.querySelector(${JSON.stringify(selector)}), '::before').height) > 0`,
  )
}

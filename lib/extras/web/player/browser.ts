// Declares the few browser APIs in use. TypeScript's DOM library would add its globals to every file in the project.
export type PageElement = {
  textContent: string
  nextElementSibling: PageElement | null
  parentElement: PageElement | null
  scrollTop: number
  clientHeight: number
  getBoundingClientRect(): { top: number; bottom: number }
  closest(selector: string): PageElement | null
  querySelector(selector: string): PageElement | null
  querySelectorAll(selector: string): Iterable<PageElement>
  /** Whether a radio button is selected. */
  checked: boolean
  onclick: (() => void) | null
}

export const browser = globalThis as unknown as {
  document: PageElement
  scrollBy(x: number, y: number): void
  matchMedia(query: string): { matches: boolean }
  requestAnimationFrame(callback: (now: number) => void): number
  cancelAnimationFrame(id: number): void
}

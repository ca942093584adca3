// Declares the few browser APIs in use. TypeScript's DOM library would add its globals to every file in the project.
export type PageElement = {
  textContent: string
  nextElementSibling: PageElement | null
  parentElement: PageElement | null
  scrollTop: number
  clientHeight: number
  getBoundingClientRect(): { top: number; bottom: number }
  querySelector(selector: string): PageElement | null
  addEventListener(type: 'click', listener: ClickListener): void
  removeEventListener(type: 'click', listener: ClickListener): void
}

type ClickListener = (event: { target: { value?: string } }) => void

export const browser = globalThis as unknown as {
  document: { querySelectorAll(selector: string): Iterable<PageElement> }
  matchMedia(query: string): { matches: boolean }
  requestAnimationFrame(callback: (now: number) => void): number
  cancelAnimationFrame(id: number): void
}

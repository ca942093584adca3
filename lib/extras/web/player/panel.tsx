import { type ReactNode, useEffect, useRef } from 'react'
import type { PageElement } from './browser.ts'

type PanelProps = {
  name: string
  title: string
  caption?: string | undefined
  note?: string | undefined
  children: ReactNode
}

export function Panel({ name, title, caption, note, children }: PanelProps) {
  return (
    <div className={`card ${name}`}>
      <div className="panel-head">
        <h3>{title}</h3>
        {caption && <p className="muted">{caption}</p>}
      </div>
      {note && <p className="aside">{note}</p>}
      {children}
    </div>
  )
}

type ScrollerProps = { label: string; current?: number | string | undefined; children: ReactNode }

/** Scrolls to its `aria-current` or `.anchor` element when `current` changes, without moving the page. */
export function Scroller({ label, current, children }: ScrollerProps) {
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const box = ref.current as unknown as PageElement
    const target =
      current !== undefined && box.querySelector('[aria-current], .anchor')?.getBoundingClientRect()
    const { top, bottom } = box.getBoundingClientRect()
    if (target && (target.top < top || target.bottom > bottom))
      box.scrollTop += target.top - top - box.clientHeight / 3
  }, [current])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex lint/a11y/useSemanticElements: it scrolls with the keyboard
    <div ref={ref} className="scroll" tabIndex={0} role="group" aria-label={label}>
      {children}
    </div>
  )
}

/** Renders `code spans`. */
export function Prose({ text }: { text: string }) {
  return text
    .split(/`([^`\n]+)`/)
    .map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))
}

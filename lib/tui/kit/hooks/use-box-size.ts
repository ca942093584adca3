import { type DOMElement, measureElement, useStdout } from 'ink'
import { type RefObject, useInsertionEffect, useLayoutEffect, useRef, useState } from 'react'

type BoxSize = { width: number; height: number }

/** A component that renders on its own can resize its parents and siblings, so each render measures every box. */
const observers = new Set<() => void>()

/** Longer than Ink's render throttle (`maxFps` in run-app.ts). */
const redrawMs = 8

/**
 * The size that Ink's layout gave the `<Box>` with the returned ref. It's zero until the first layout. Ink's
 * `useBoxMetrics` measures in a later turn of the event loop, so a busy machine can show the unmeasured frame.
 */
export function useBoxSize(): [RefObject<DOMElement | null>, BoxSize] {
  const ref = useRef<DOMElement>(null)
  const [size, setSize] = useState({ width: 0, height: 0 })
  const stdout = useStdout().stdout as NodeJS.WriteStream
  // Ink draws a new box once before it's measured. Holding that frame back until the next one avoids a flicker.
  useInsertionEffect(() => {
    if (!stdout.isTTY) return
    stdout.cork()
    setImmediate(() => setTimeout(() => stdout.uncork(), redrawMs))
  }, [stdout])
  useLayoutEffect(() => {
    const measure = () => {
      const measured = ref.current ? measureElement(ref.current) : size
      if (measured.width !== size.width || measured.height !== size.height) setSize(measured)
    }
    observers.add(measure)
    for (const observer of observers) observer()
    return () => void observers.delete(measure)
  })
  return [ref, size]
}

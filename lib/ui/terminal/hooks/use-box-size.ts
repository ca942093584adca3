import { type DOMElement, measureElement } from 'ink'
import { type RefObject, useLayoutEffect, useRef, useState } from 'react'

export type BoxSize = { width: number; height: number }

/** The size that Ink's layout gave the `<Box>` with the returned ref. It's 0×0 until the first layout. */
export function useBoxSize(): [RefObject<DOMElement | null>, BoxSize] {
  const ref = useRef<DOMElement>(null)
  const [size, setSize] = useState({ width: 0, height: 0 })
  useLayoutEffect(() => {
    const measured = ref.current ? measureElement(ref.current) : size
    if (measured.width !== size.width || measured.height !== size.height) setSize(measured)
  })
  return [ref, size]
}

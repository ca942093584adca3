/** Reports the size and stack trace of every buffer allocation, since the heap limit doesn't cover buffers. */
export function countBuffers(report: (bytes: number, stack: string) => void): void {
  const globals = globalThis as unknown as { [name: string]: new (...args: unknown[]) => ArrayBufferView }
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (!/.Array$|^ArrayBuffer$/.test(name)) continue
    globals[name] = new Proxy(globals[name] as (typeof globals)[string], {
      construct(target, args, newTarget) {
        const buffer = Reflect.construct(target, args, newTarget)
        report(buffer.byteLength, `${new Error().stack}`)
        return buffer
      },
    })
  }
}

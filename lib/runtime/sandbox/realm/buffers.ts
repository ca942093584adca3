/** Has every buffer reported that a program makes, with its size and where that was. Buffers lie outside the capped heap. */
export function countBuffers(report: (bytes: number, stack: string) => void): void {
  const all = globalThis as unknown as { [name: string]: new (...args: unknown[]) => ArrayBufferView }
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (!/.Array$|^ArrayBuffer$/.test(name)) continue
    all[name] = new Proxy(all[name] as (typeof all)[string], {
      construct(target, args, newTarget) {
        const made = Reflect.construct(target, args, newTarget)
        report(made.byteLength, `${new Error().stack}`)
        return made
      },
    })
  }
}

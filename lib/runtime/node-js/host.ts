import type { NodeJsHost, PackageName } from '../realm/bridge.ts'

/** A parameter of this script. It's evaluated for each node incarnation, so nodes don't share its state. */
declare const __host: NodeJsHost
export const host = __host

type Task = (...args: unknown[]) => unknown

/** What the packages see as `process`. Programs that use the node API have no other. */
export const packageProcess = {
  env: {},
  cwd: () => '/',
  nextTick: (task: Task, ...args: unknown[]) => queueMicrotask(() => task(...args)),
}

const packages = new Map<PackageName, unknown>()

/** Evaluates an npm package on first use. */
export function loadPackage<Exports = object>(name: PackageName): Exports {
  if (!packages.has(name)) {
    const module = { exports: {} }
    const require = (dependency: string) => {
      const builtIn = dependency.replace(/\/$/, '')
      return builtIn === 'process' ? packageProcess : host.loadModule(builtIn)
    }
    // With the real `global`, event-target-shim would try to extend the EventTarget that it's defining.
    host.loadLibrary(name)(module, module.exports, require, packageProcess, {})
    packages.set(name, module.exports)
  }
  return packages.get(name) as Exports
}

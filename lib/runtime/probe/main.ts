import type { Probe, ProbeControl, ProbeHost } from '../program/probe-api.ts'
import { createLocalLog } from './locals.ts'
import { formatValue, isObject, readOwn } from './values.ts'
import { createVariableTracker } from './variables.ts'
import { createWriteLog } from './writes.ts'

// Entry point of the probe, which instrumented code reports to. It's bundled into one script and evaluated in the
// program's realm. The methods of `Probe` never call the host, whose stack overflow errors must not reach the program.

const { create } = Object
const { apply } = Reflect

/** How many passed values are remembered. An async handler's reply is sent a few microtasks after its return. */
const recentCount = 64
const maxCaughtPerCall = 100

type Table<T> = { [index: number]: T }

export function createProbe(host: ProbeHost): ProbeControl {
  const writes = createWriteLog()
  const locals = createLocalLog(host, writes)
  const tracker = createVariableTracker(host, writes)
  const lines = createLineCounter(host)
  const passedValues = createPassedValueLog(host)
  const caughtErrors = createCaughtErrorLog(host)
  let lastSite = -1
  let timerSite = -1

  const probe: Probe = {
    isStarting: true,
    variable: (name, read) => (probe.isStarting ? tracker.variable(name, read) : undefined),
    privateField: tracker.privateField,
    assigning: writes.addVariable,
    writing(site, object, write, property) {
      writes.addTarget(site, object, write)
      if (property !== undefined) writes.addKey(site, write, property, true)
      return object
    },
    mutating(site, collection, write) {
      writes.addTarget(site, collection, write)
      return collection
    },
    keying(site, key, write, isProperty) {
      writes.addKey(site, write, key, isProperty)
      return key
    },
    hiding: writes.addUnknownTarget,
    ran(site) {
      lastSite = site
      timerSite = -1
      lines.count(site)
      locals.visit(site)
    },
    reached(site, value) {
      lines.count(site)
      return value
    },
    passed: passedValues.add,
    scheduling(site, value) {
      timerSite = site
      return value
    },
    bound: locals.add,
    threw(site, error) {
      probe.passed(site, { type: 'error' })
      return error
    },
    caught: caughtErrors.add,
    catching(site, handler) {
      if (typeof handler !== 'function') return handler
      return function (this: unknown, ...args: unknown[]) {
        probe.caught(site, args[0])
        return apply(handler, this, args)
      }
    },
    instance(name, object) {
      if (probe.isStarting) tracker.variable(name, () => object)
      return object
    },
  }

  return {
    probe,
    beginCall() {
      lines.reset()
      passedValues.reset()
      caughtErrors.reset()
      writes.reset()
      locals.reset()
      timerSite = -1
      lastSite = -1
    },
    endCall() {
      probe.isStarting = false
      lines.report()
      caughtErrors.report()
      locals.report()
      return tracker.reportChanges()
    },
    findMessageSite: passedValues.findMessageSite,
    getLastSite: () => lastSite,
    hasRun: () => lastSite !== -1,
    takeTimerSite() {
      const site = timerSite
      timerSite = -1
      return site
    },
  }
}

/** Counts how often each site runs in one call, and reports the sites in the order that they first ran. */
function createLineCounter({ onLine }: ProbeHost) {
  const counts: Table<number> = create(null)
  const order: Table<number> = create(null)
  let siteCount = 0
  return {
    count(site: number) {
      const count = counts[site] ?? 0
      if (count === 0) order[siteCount++] = site
      counts[site] = count + 1
    },
    report() {
      for (let index = 0; index < siteCount; index++) {
        const site = order[index] as number
        onLine(site, counts[site] as number)
      }
    },
    reset() {
      for (let index = 0; index < siteCount; index++) counts[order[index] as number] = 0
      siteCount = 0
    },
  }
}

/** Remembers the objects that one call last passed or returned, to find the line that a message came from. */
function createPassedValueLog({ isProxy }: ProbeHost) {
  const recentSites: Table<number> = create(null)
  const recentValues: Table<object> = create(null)
  let passedCount = 0
  return {
    add<T>(site: number, value: T): T {
      if (isObject(value)) {
        recentSites[passedCount % recentCount] = site
        recentValues[passedCount++ % recentCount] = value
      }
      return value
    },
    findMessageSite(type: string) {
      for (let index = passedCount - 1; index >= 0 && index >= passedCount - recentCount; index--) {
        const value = recentValues[index % recentCount] as object
        if (!isProxy(value) && readOwn(value, 'type') === type)
          return recentSites[index % recentCount] as number
      }
      return -1
    },
    reset() {
      passedCount = 0
    },
  }
}

function createCaughtErrorLog({ isProxy, onCaught }: ProbeHost) {
  const caught: Table<{ site: number; error: unknown }> = create(null)
  let caughtCount = 0
  return {
    add(site: number, error: unknown) {
      if (caughtCount < maxCaughtPerCall) caught[caughtCount++] = { site, error }
    },
    report() {
      for (let index = 0; index < caughtCount; index++) {
        const { site, error } = caught[index] as (typeof caught)[number]
        onCaught(site, formatValue(error, isProxy))
      }
    },
    reset() {
      caughtCount = 0
    },
  }
}

import { existsSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Bundle } from '../program/source-location.ts'

/** Embeds a source map that leads a debugger to the learner's files. Compile the result with no line offset. */
export function toDebuggableBundle({ file, code, sourceMap }: Bundle): Bundle {
  const sources = sourceMap.sources.map((source) => {
    const resolved = path.resolve(path.dirname(file), source)
    // The bundler also generates modules, such as the entry point of a program that reads stdin.
    return existsSync(resolved) ? pathToFileURL(resolved).href : `workbench:${source}`
  })
  // Skip the line of `compileScript`'s wrapper here, because debuggers apply a script's line offset inconsistently.
  const map = { ...sourceMap, sources, mappings: `;${sourceMap.mappings}` }
  const mapUrl = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`
  return {
    file,
    code: `${code}\n//# sourceMappingURL=${mapUrl}`,
    sourceMap: map,
  }
}

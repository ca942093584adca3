import { setFlagsFromString } from 'node:v8'

/** Node.js 20 has these built-ins behind flags. A polyfill can't detach a buffer, and would slow down all JSON. */
export const stagedBuiltIns: [owner: string, names: string[]][] = [
  ['JSON', ['rawJSON', 'isRawJSON']],
  ['ArrayBuffer.prototype', ['transfer', 'transferToFixedLength', 'detached']],
]

/** Affects the realms that are created afterward. Later versions of V8 reject the flags. */
export function enableStagedBuiltIns(): void {
  if (process.versions.v8.startsWith('11.3.'))
    setFlagsFromString('--harmony-json-parse-with-source --harmony-rab-gsab-transfer')
}

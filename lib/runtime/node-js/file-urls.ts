import { createTypeError } from '../realm/node-errors.ts'
import { host } from './host.ts'

type PathOptions = { windows?: boolean }

export function fileURLToPath(address: string | URL, options?: PathOptions): string {
  rejectWindows(options)
  // Many programs convert `import.meta.url` as they start, and every node would load the URL package for that.
  if (typeof address === 'string' && /^file:\/\/\/\w[\w.-]*$/.test(address))
    return address.slice('file://'.length)
  const { protocol, hostname, pathname } = typeof address === 'string' ? new URL(address) : address
  if (protocol !== 'file:' || hostname !== '' || /%2f/i.test(pathname))
    throw createTypeError('url', 'a file URL without a host or an encoded slash')
  return decodeURIComponent(pathname)
}

export function pathToFileURL(name: string, options?: PathOptions): URL {
  rejectWindows(options)
  const { resolve } = host.loadModule('path') as typeof import('node:path')
  const absolute = resolve(name).replace(/(?<!\/)$/, name.endsWith('/') ? '/' : '')
  const escaped = encodeURI(absolute.toWellFormed())
    .replace(/[?#]/g, encodeURIComponent)
    .replaceAll('~', '%7E')
  return new URL(`file://${escaped}`)
}

function rejectWindows(options: PathOptions | undefined): void {
  if (options?.windows) host.rejectFeature('the `windows` option of a file URL')
}

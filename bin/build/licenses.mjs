// @ts-check
import { readdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import { root } from './modules.mjs'

/**
 * Lists the name, version and license text of every bundled package.
 * @param {import('esbuild').Metafile[]} metafiles
 */
export async function collectThirdPartyLicenses(metafiles) {
  const folders = new Set(metafiles.flatMap(listBundledPackages))
  const entries = await Promise.all([...folders].sort().map(readLicense))
  return `This folder bundles code from the following packages.\n\n${entries.join(`\n\n${'-'.repeat(80)}\n\n`)}\n`
}

/**
 * Returns the package folder (such as node_modules/chalk) of each bundled file. May contain duplicates.
 * @param {import('esbuild').Metafile} metafile
 */
export function listBundledPackages({ outputs }) {
  return Object.values(outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([file]) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0])
    .filter((folder) => folder !== undefined)
}

/** @param {string} folder */
async function readLicense(folder) {
  const packageDir = path.join(root, folder)
  const { name, version, license } = JSON.parse(await readFile(path.join(packageDir, 'package.json'), 'utf8'))
  if (typeof license !== 'string') throw new Error(`${folder} is bundled but declares no license`)
  const files = (await readdir(packageDir))
    .filter((file) => /^(licen[cs]e|copying|notice)/i.test(file))
    .sort()
  const texts = await Promise.all(files.map((file) => readFile(path.join(packageDir, file), 'utf8')))
  return [`${name} ${version} (${license})`, ...texts.map((text) => text.trim())].join('\n\n')
}

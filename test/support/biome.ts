import { execFileSync } from 'node:child_process'
import { createRequire } from 'node:module'

/** Formats a folder in place. Outside this project, Biome uses its defaults. */
export function formatWithBiome(folder: string): void {
  const biome = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome')
  execFileSync(process.execPath, [biome, 'format', '--write', '.'], { cwd: folder, stdio: 'pipe' })
}

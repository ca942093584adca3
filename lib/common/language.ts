/** The languages that have a stub for every task. A JavaScript program counts as TypeScript. */
export const languageNames = { ts: 'TypeScript', go: 'Go' } as const

export type Language = keyof typeof languageNames

export const languages = Object.keys(languageNames) as Language[]

export function getLanguage(file: string): Language {
  return /\.go$/i.test(file) ? 'go' : 'ts'
}

export function isGoFile(file: string): boolean {
  return getLanguage(file) === 'go'
}

/** Whether Go would compile a file with this name into its folder's package. It ignores `.GO`. */
export function isGoPackageFile(name: string): boolean {
  return name.endsWith('.go') && !name.endsWith('_test.go')
}

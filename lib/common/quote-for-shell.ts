/** Quotes one word of a suggested command, if it needs that. Every path in such a command goes through here. */
export function quoteForShell(text: string, platform = process.platform): string {
  // cmd.exe has no single quotes. Double quotes also work in PowerShell and Git Bash, and paths can't contain them.
  if (platform === 'win32') return /^[\w+:./-]+$/.test(text) ? text : `"${text}"`
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`
}

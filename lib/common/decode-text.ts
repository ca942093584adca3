/** Recognizes UTF-16 by its byte order mark, or else by the zero bytes of two leading ASCII characters. */
export function detectEncoding(bytes: Buffer): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const head = bytes.toString('hex', 0, 4)
  if (/^(fffe|((?!00)..00){2})/.test(head)) return 'utf-16le'
  if (/^(feff|(00(?!00)..){2})/.test(head)) return 'utf-16be'
  return 'utf-8'
}

/** Decodes a file that a user wrote, without its byte order mark. Windows PowerShell's `>` writes UTF-16. */
export function decodeText(bytes: Buffer): string {
  return new TextDecoder(detectEncoding(bytes)).decode(bytes)
}

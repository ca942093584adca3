/**
 * Decodes a file that a user wrote, by WHATWG Encoding's "decode": UTF-8, unless a byte order mark selects UTF-16, which
 * Windows PowerShell's `>` writes.
 */
export { legacyHookDecode as decodeText } from '@exodus/bytes/encoding-lite.js'

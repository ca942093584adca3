/** The sandbox's `createHash`. Only a file without exports can declare a new module. */
export const nodeCryptoTypes = `declare module 'node:crypto' {
  interface Digest extends Uint8Array {
    toString(encoding?: 'hex' | 'base64'): string
    readUInt16BE(offset?: number): number
    readUInt32BE(offset?: number): number
    readUInt32LE(offset?: number): number
    readInt32BE(offset?: number): number
    readBigUInt64BE(offset?: number): bigint
  }

  interface Hash {
    update(data: string | Uint8Array): Hash
    digest(): Digest
    digest(encoding: 'hex' | 'base64'): string
  }

  export function createHash(algorithm: 'md5' | 'sha1' | 'sha256'): Hash
}
`

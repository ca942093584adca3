// The probe runs this in the program's realm, so the built-ins are captured before the program can replace them.
const charCodeAt: (text: string, index: number) => number = Function.prototype.call.bind(
  String.prototype.charCodeAt,
)

const digits = '0123456789abcdefghijklmnopqrstuvwxyz'
/** The largest prime that fits in four digits. It exceeds every code unit, so changing one always changes the sum. */
const modulus = 1_679_609
const multiplier = 1_038_061

/** Follows a shortened value, to tell it from others with the same start and end: "#k3f9". */
export function formatChecksum(text: string): string {
  // No client writes a megabyte, but a program can build far more, so such text is only sampled.
  const stride = 1 + (text.length >> 20)
  let sum = text.length % modulus
  for (let index = 0; index < text.length; index += stride)
    sum = ((sum + charCodeAt(text, index)) * multiplier) % modulus
  let checksum = '#'
  for (; checksum.length < 5; sum = (sum / 36) | 0) checksum += digits[sum % 36]
  return checksum
}

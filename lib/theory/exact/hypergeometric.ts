/**
 * Sets pmf[y] = C(marked, y) · C(population − marked, drawn − y) ÷ C(population, drawn), and zeroes the rest.
 * `pmf` needs at least min(marked, drawn) + 1 elements.
 *
 * Uses a recurrence outward from the mode and then normalizes, which keeps about 15 digits in every term. mathjs has
 * no PMFs, and its building blocks fall short of the 1e-10 in accuracy.ts: `combinations` overflows at C(1020, 510),
 * and with `lgamma` a single term is off by 7e-11 at 20,000 nodes, before thousands of terms are multiplied.
 */
export function fillHypergeometricPmf(
  pmf: Float64Array,
  marked: number,
  drawn: number,
  population: number,
): void {
  const rest = population - marked - drawn
  const min = Math.max(0, -rest)
  const max = Math.min(marked, drawn)
  const unclampedMode = Math.floor(((drawn + 1) * (marked + 1)) / (population + 2))
  const mode = Math.min(max, Math.max(min, unclampedMode))
  pmf.fill(0)
  pmf[mode] = 1
  let sum = 1
  let term = 1
  for (let y = mode; y < max; y++) {
    term *= ((marked - y) * (drawn - y)) / ((y + 1) * (rest + y + 1))
    pmf[y + 1] = term
    sum += term
  }
  term = 1
  for (let y = mode; y > min; y--) {
    term *= (y * (rest + y)) / ((marked - y + 1) * (drawn - y + 1))
    pmf[y - 1] = term
    sum += term
  }
  for (let y = min; y <= max; y++) pmf[y] = (pmf[y] ?? 0) / sum
}

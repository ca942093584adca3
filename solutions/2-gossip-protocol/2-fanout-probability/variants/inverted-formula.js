// Inverts the formula, then corrects for rounding.

/**
 * Plain JavaScript. Inverts the formula to estimate the fanout, then corrects
 * for rounding error. The epidemic model tracks the probability distribution of
 * the number of informed nodes.
 */

/** @param {import('gossip-workbench').Node} node */
export default function (node) {
  node.on('calc_fanout', async (body) => {
    const { nodes, target_prob: target, rounds, model } = body
    const miss = model === 'epidemic' ? epidemic : independent
    const peerCount = nodes - 1
    if (peerCount === 0)
      return { type: 'calc_fanout_ok', min_fanout: 0, miss_prob: 0 }
    const meetsTarget = (/** @type {number} */ k) =>
      k >= peerCount ||
      (target < 1 && miss(nodes, k, rounds) <= (1 - target) * (1 + 1e-9))
    let k =
      model === 'epidemic'
        ? 1
        : Math.ceil(peerCount * (1 - (1 - target) ** (1 / rounds)))
    k = Math.min(peerCount, Math.max(1, k))
    while (!meetsTarget(k)) k++
    while (k > 1 && meetsTarget(k - 1)) k--
    return {
      type: 'calc_fanout_ok',
      min_fanout: k,
      miss_prob: miss(nodes, k, rounds),
    }
  })

  node.on('find_fanout', async ({ nodes, rounds }) => {
    let k = 1
    while (epidemic(nodes, k, rounds) > 0.01) k++
    return { type: 'find_fanout_ok', min_fanout: k }
  })

  node.on('simulate_gossip', async ({ nodes, fanout, rounds, trials }) => {
    /** @type {number[]} */
    const successes = []
    for (let trial = 0; trial < trials; trial++) {
      const roundCount = runTrial(nodes, fanout, rounds)
      if (roundCount !== null) successes.push(roundCount)
    }
    const average =
      successes.length && successes.reduce((a, b) => a + b) / successes.length
    return {
      type: 'simulate_gossip_ok',
      delivery_rate: successes.length / trials,
      avg_rounds_to_all: successes.length ? Number(average.toFixed(2)) : null,
    }
  })

  /** @param {number} nodes @param {number} fanout @param {number} rounds */
  function runTrial(nodes, fanout, rounds) {
    let informed = new Uint8Array(nodes)
    informed[0] = 1
    for (let round = 0; ; round++) {
      if (informed.every((bit) => bit === 1)) return round
      if (round === rounds) return null
      const next = Uint8Array.from(informed)
      informed.forEach((bit, sender) => {
        const targets = new Set()
        while (bit === 1 && targets.size < fanout) {
          const peer = Math.floor(Math.random() * nodes)
          if (peer === sender || targets.has(peer)) continue
          targets.add(peer)
          next[peer] = 1
        }
      })
      informed = next
    }
  }
}

/** @param {number} nodes @param {number} k @param {number} rounds */
function independent(nodes, k, rounds) {
  let miss = 1
  for (let round = 0; round < rounds; round++)
    miss *= (nodes - 1 - k) / (nodes - 1)
  return miss
}

/** @param {number} nodes @param {number} k @param {number} rounds */
function epidemic(nodes, k, rounds) {
  /**
   * Maps a count of informed nodes to its probability.
   * @type {Map<number, number>}
   */
  let distribution = new Map([[1, 1]])
  for (let round = 0; round < rounds; round++) {
    /** @type {Map<number, number>} */
    const afterRound = new Map()
    for (const [informed, probability] of distribution) {
      let beforeSender = new Map([[informed, probability]])
      for (let sender = 0; sender < informed; sender++) {
        /** @type {Map<number, number>} */
        const afterSender = new Map()
        for (const [reached, p] of beforeSender) {
          for (const [hits, q] of countHits(nodes, k, reached, p))
            addTo(afterSender, reached + hits, q)
        }
        beforeSender = afterSender
      }
      for (const [reached, p] of beforeSender)
        afterRound.set(reached, (afterRound.get(reached) ?? 0) + p)
    }
    distribution = afterRound
  }
  return 1 - (distribution.get(nodes) ?? 0)
}

/**
 * Picks k peers one at a time, and splits the probability p by how many of them
 * were uninformed.
 * @param {number} nodes @param {number} k
 * @param {number} reached @param {number} p
 */
function countHits(nodes, k, reached, p) {
  let beforePick = new Map([[0, p]])
  for (let pick = 0; pick < k; pick++) {
    /** @type {Map<number, number>} */
    const afterPick = new Map()
    for (const [hits, q] of beforePick) {
      const hitProbability = (nodes - reached - hits) / (nodes - 1 - pick)
      addTo(afterPick, hits + 1, q * hitProbability)
      addTo(afterPick, hits, q * (1 - hitProbability))
    }
    beforePick = afterPick
  }
  return [...beforePick].filter(([, q]) => q > 0)
}

/**
 * @param {Map<number, number>} distribution
 * @param {number} count
 * @param {number} probability
 */
function addTo(distribution, count, probability) {
  distribution.set(count, (distribution.get(count) ?? 0) + probability)
}

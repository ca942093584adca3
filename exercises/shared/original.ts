/** The exercise that tasks 1.1, 1.2 and 1.4 are based on. */
export const original = {
  name: "Fly.io's exercise 3b",
  test: { workload: 'broadcast', nodeCount: 5, timeLimit: 20, rate: 10 },
}

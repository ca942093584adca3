import type { DebriefSpec } from '#checks'

export const debrief: DebriefSpec = {
  scenarios: ['ten-clients'],
  measure({ getGradedRuns }) {
    const operations = getGradedRuns('ten-clients')[0].requests()
    const clients = new Set(operations.map(({ client }) => client)).size
    const delays = operations.map(({ invokedAt, reply }) => (reply?.at ?? invokedAt) - invokedAt)
    return {
      summary:
        `Your node answered ${operations.length} requests from ${clients} concurrent clients. ` +
        'Every reply named its request in `in_reply_to`, so no client had to rely on the order of messages.',
      table: {
        columns: [{ heading: 'clients' }, { heading: 'requests' }, { heading: 'slowest reply', unit: 'ms' }],
        rows: [[clients, operations.length, Math.max(...delays)]],
      },
      method: 'One of the graded runs.',
      limitation:
        'nodes share no memory. A value that a client gives to one node stays there, unless that node sends it to the others.',
    }
  },
}

import type { DebriefSpec, Run } from '#checks'

const labels = { 'one-client': 'one client', 'ten-clients': 'ten clients', 'five-nodes': 'five nodes' }

export const debrief: DebriefSpec = {
  scenarios: Object.keys(labels),
  measure({ getGradedRuns }) {
    const measure = (scenario: string) => summarize(getGradedRuns(scenario)[0])
    const concurrent = measure('ten-clients')
    return {
      summary: `Your node answered ${concurrent.requests} requests from ${concurrent.clients} concurrent clients. Every reply named its request in \`in_reply_to\`, so no client had to rely on the order of messages.`,
      table: {
        columns: [
          { heading: 'run' },
          { heading: 'clients' },
          { heading: 'requests' },
          { heading: 'slowest reply', unit: 'ms' },
        ],
        rows: Object.entries(labels).map(([scenario, label]) => {
          const { clients, requests, slowestMs } = measure(scenario)
          return [label, clients, requests, slowestMs]
        }),
      },
      limitation:
        'nodes share no memory. A value that a client gives to one node stays there, unless that node sends it to the others.',
    }
  },
}

function summarize(run: Run) {
  const operations = run.requests()
  return {
    clients: new Set(operations.map(({ client }) => client)).size,
    requests: operations.length,
    slowestMs: Math.max(...operations.map(({ invokedAt, reply }) => (reply?.at ?? invokedAt) - invokedAt)),
  }
}

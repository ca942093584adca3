import { type DebriefSpec, format } from '#checks'

/** Shown after a pass. Every sentence must be true of every passing program, so derive it from the runs. */
export const debrief: DebriefSpec = {
  scenarios: ['two-nodes'],
  measure({ getGradedRuns }) {
    const exchanges = getGradedRuns('two-nodes')[0].exchanges('hello')
    return {
      summary:
        `Your nodes identified themselves in ${format.count(exchanges.length, 'reply', 'replies')}. ` +
        'One program can act differently on each node, because each has its own ID.',
      table: {
        columns: [{ heading: 'node' }, { heading: 'your reply' }],
        rows: exchanges.map(({ node, reply }) => [node, format.value(reply.node)]),
      },
      method: 'Two nodes, no faults.',
      limitation: 'a node keeps its ID when it restarts, so a client cannot tell that it has lost its state.',
    }
  },
}

// Bug: stores values but never forwards them.
const messages = []
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  if (body.type === 'broadcast') messages.push(body.message)
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...(body.type === 'read' && { messages }) }
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }))
})

// Passes 0.1 over stdin and stdout, with a local import.
import { createInterface } from 'node:readline'
import { toReply } from '../reply.ts'

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line)
  const reply = body.type === 'echo' ? toReply(body.echo) : { type: `${body.type}_ok` }
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }))
})

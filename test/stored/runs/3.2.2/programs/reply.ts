export const toReply = (echo) => ({ type: 'echo_ok', echo })

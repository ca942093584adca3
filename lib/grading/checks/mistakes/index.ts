// `#mistakes`, an entry point for exercises: the mistakes that several tasks share.

export { divisionByZero } from './division-by-zero.ts'
export { echoesToSender } from './echoes-to-sender.ts'
export { evictsPeers } from './evicts-peers.ts'
export { fireAndForget, hasResent } from './fire-and-forget.ts'
export { fixedPeers } from './fixed-peers.ts'
export { missingReply } from './missing-reply.ts'
export { neverForwards } from './never-forwards.ts'
export { noDedup } from './no-dedup.ts'
export { noTimer } from './no-timer.ts'
export { sendsToSelf } from './sends-to-self.ts'
export { sequentialRpcs } from './sequential-rpcs.ts'
export { typeCoercion } from './type-coercion.ts'

// `#mistakes`, an entry point for exercises: the mistakes that several tasks share.

export { divisionByZero } from './division-by-zero.ts'
export { echoesToSender } from './echo-to-sender.ts'
export { evictsPeers } from './evicted-peers.ts'
export { fireAndForget, hasResent } from './fire-and-forget.ts'
export { fixedPeers } from './fixed-peers.ts'
export { sendsToSelf } from './message-to-self.ts'
export { noDedup } from './missing-deduplication.ts'
export { missingReply } from './missing-reply.ts'
export { noTimer } from './missing-timer.ts'
export { neverForwards } from './no-forwarding.ts'
// TRANSITION
export * from './old.ts'
export { sequentialRpcs } from './sequential-rpcs.ts'
export { typeCoercion } from './type-coercion.ts'

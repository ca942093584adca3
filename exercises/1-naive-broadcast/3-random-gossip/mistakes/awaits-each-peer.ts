export { sequentialRpcsMistake as awaitsEachPeer } from '#mistakes'

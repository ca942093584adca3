const transactionReason = 'it applies only to the kafka and txn workloads'
const sshReason = 'nodes run on this machine, without SSH'

/**
 * The less common options of `maelstrom test`, including those it inherits from Jepsen. They exist so that pasted
 * commands work. Options without `help` are left out of --help and tab completion.
 */
export const maelstromOptions = {
  nodeId: { flags: '-n, --node <id>', repeatable: true },
  nodeList: { flags: '--nodes <ids>', help: 'comma-separated node IDs, such as n1,n2' },
  nodesFile: { flags: '--nodes-file <file>' },
  testCount: {
    flags: '--test-count <n>',
    help: 'repeat with successive seeds, until a run fails',
    integer: { min: 1, max: 10_000 },
  },
  logNetSend: { flags: '--log-net-send', help: 'print every message when it is sent' },
  logNetRecv: { flags: '--log-net-recv', help: 'print every message when it is received' },
  consistencyModels: { flags: '--consistency-models <models>', ignoredBecause: transactionReason },
  keyCount: { flags: '--key-count <n>', ignoredBecause: transactionReason },
  maxTxnLength: { flags: '--max-txn-length <n>', ignoredBecause: transactionReason },
  maxWritesPerKey: { flags: '--max-writes-per-key <n>', ignoredBecause: transactionReason },
  username: { flags: '--username <user>', ignoredBecause: sshReason },
  password: { flags: '--password <password>', ignoredBecause: sshReason },
  noSsh: { flags: '--no-ssh', ignoredBecause: sshReason },
  sshPrivateKey: { flags: '--ssh-private-key <file>', ignoredBecause: sshReason },
  strictHostKeyChecking: { flags: '--strict-host-key-checking', ignoredBecause: sshReason },
  leaveDbRunning: { flags: '--leave-db-running', ignoredBecause: 'nodes always stop when the test ends' },
  loggingJson: {
    flags: '--logging-json',
    ignoredBecause: 'there is no Jepsen log. For JSON results, use --json',
  },
} as const

/** The simplest tree within the depth and degree limits. Several mistakes suggest it as the fix. */
export const binaryTreeAdvice =
  'The node at index i of node.nodeIds has its parent at Math.floor((i - 1) / 2) and its children at 2i + 1 and 2i + 2, if those indexes exist.'

/** The maximum degree of a node in the tree. */
export const maxNeighbors = 8

/**
 * Makes the results table sortable by each cell's `data-rank`. The script creates the buttons itself, so a page without
 * JavaScript has no dead controls. Every sort starts from the original order, which keeps ties sorted by name.
 */
export const sortScript = `
const body = document.getElementById('learners')
const rows = [...(body?.rows ?? [])]
const headers = [...document.querySelectorAll('#results thead th')]
for (const [column, header] of headers.entries()) {
  const button = document.createElement('button')
  button.append(...header.childNodes)
  header.append(button)
  button.addEventListener('click', () => {
    const direction = header.getAttribute('aria-sort') === 'ascending' ? -1 : 1
    for (const other of headers) other.removeAttribute('aria-sort')
    header.setAttribute('aria-sort', direction > 0 ? 'ascending' : 'descending')
    const getRank = (row) => Number(row.cells[column].dataset.rank)
    body.append(...[...rows].sort((a, b) => direction * (getRank(a) - getRank(b))))
  })
}
`

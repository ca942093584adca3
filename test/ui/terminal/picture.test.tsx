import { cleanup, render } from 'ink-testing-library'
import { afterEach, describe, expect, it } from 'vitest'
import { Picture } from '../../../lib/ui/terminal/picture.tsx'

afterEach(cleanup)

function show() {
  const keys: string[] = []
  const pasted: string[] = []
  const { stdin, lastFrame } = render(
    <Picture
      lines={['one', '', '  three']}
      onKey={(key) => keys.push(key)}
      onPaste={(text) => pasted.push(text)}
    />,
  )
  return { keys, pasted, stdin, lastFrame }
}

describe('the picture', () => {
  it('is the frame', () => {
    expect(show().lastFrame()).toBe('one\n\n  three')
  })

  it.each([
    ['\u001b[A', ['up']],
    ['\u001b[D', ['left']],
    ['\u001b[6~', ['page-down']],
    ['\r', ['enter']],
    ['\t', ['tab']],
    [' ', ['space']],
    ['\u007f', ['backspace']],
    ['\u0003', ['ctrl-c']],
    ['?', ['?']],
    ['jjg', ['j', 'j', 'g']],
    ['é木', ['é', '木']],
    ['\u001bx', []],
    ['\u0001', []],
  ])('passes on what is typed: %j', (typed, names) => {
    const { keys, stdin } = show()
    stdin.write(typed)
    expect(keys).toEqual(names)
  })

  it('passes on pasted text as such, and no key of it', () => {
    const { keys, pasted, stdin } = show()
    stdin.write('\u001b[200~git\rq')
    stdin.write('uit\u001b[201~g')
    expect({ keys, pasted }).toEqual({ keys: ['g'], pasted: ['git\rquit'] })
  })

  it('tells Esc, which Ink also calls a Meta key', async () => {
    const { keys, stdin } = show()
    stdin.write('\u001b')
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)))
    expect(keys).toEqual(['esc'])
  })
})

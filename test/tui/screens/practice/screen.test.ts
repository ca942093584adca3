import { expect, it } from 'vitest'
import { createQuestion } from '../../../course/study/questions.ts'
import { renderApp } from '../../render.tsx'
import { studyTexts } from '../study/texts.ts'

const interview = [...'abcdefg'].map((id) => createQuestion(id))

async function startPractice() {
  const { press } = await renderApp({ studyTexts: async () => ({ ...studyTexts, interview }) })
  await press('s')
  await press('enter')
  return press
}

it('offers more questions after five, even if none was rated', async () => {
  const press = await startPractice()
  expect(await press(...Array(5).fill('right'))).toContain('2 more questions')
  expect(await press('enter')).toMatch(/1 of 2 .*Why f\?/s)
})

it('marks the point that was missed last time, but only after the learner has answered', async () => {
  const press = await startPractice()
  await press('enter', '1', '3', 'esc', 'esc')
  const question = await press('enter')
  expect(question).toContain('Why a?')
  expect(question).not.toContain('It is fast')
  expect((await press('enter')).match(/Missed last time.*\./g)).toEqual(['Missed last time: It is fast.'])
})

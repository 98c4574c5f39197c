import { expect, it } from 'vitest'
import { custodyOf, doubtsOf, type Sample } from './sample'

const bottle = (reused: boolean, seal?: string) => ({
  reused, takenAt: '1', takenBy: '王某', handovers: [{ at: '2', to: '李某', note: '冷藏' }],
  receipt: seal ? { at: '3', laboratory: '监测站', by: '赵某', seal, note: '' } : null,
}) as unknown as Sample

it('doubts a bottle whose number was used before or whose seal is broken', () => {
  expect([bottle(false), bottle(false, 'intact'), bottle(true), bottle(true, 'broken')].map(doubtsOf)).toEqual(['', '', '瓶号重复', '瓶号重复、封条破损或不符'])
})

it('tells the custody from the sampling to the receipt', () => {
  expect(custodyOf(bottle(false))).toEqual([{ at: '1', text: '王某采样封存' }, { at: '2', text: '交给李某（冷藏）' }])
  expect(custodyOf(bottle(false, 'broken'))[2]).toEqual({ at: '3', text: expect.stringMatching(/^监测站 赵某接收，封条破损/) })
})

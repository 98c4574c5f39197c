import { expect, test } from 'vitest'
import { rightsText, withdrawalText } from './toldText'

test('a record says nothing of the party’s answers before the rights are told', () => {
  expect([rightsText({}), withdrawalText({ withdrawalAsked: false })]).toEqual(['未记录', '未记录'])
  const told = { rightsReadAt: '2026-11-18T02:00:00Z', partyConfirmed: true }
  expect([rightsText(told), withdrawalText(told)]).toEqual([expect.stringMatching(/10:00，当事人已确认$/), '当事人未申请回避'])
  expect(withdrawalText({ withdrawalAsked: true, withdrawalNote: '系亲属' })).toBe('当事人申请回避：系亲属')
})

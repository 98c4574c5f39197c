import { expect, it } from 'vitest'
import { commonRemarks } from './repeatedRemarks'

it('says once what three rows share in one column, whatever cell it quotes, the most frequent first', () => {
  const [empty, rare] = [{ column: 1, message: '请填写。' }, { column: 2, message: '请填写。' }]
  const unread = (cell: string) => ({ column: 3, message: `“${cell}”不是日期。` })
  const common = commonRemarks([[unread('甲'), empty, rare, rare], [unread('乙'), empty, rare], [unread('甲'), empty], [empty]])
  expect(common.list).toEqual([{ ...empty, count: 4 }, { column: 3, message: '所填内容不是日期。', count: 3 }])
  expect([unread('丙'), rare].map(common.has)).toEqual([true, false])
})

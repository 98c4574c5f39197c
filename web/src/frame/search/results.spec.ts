import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { makeRouter } from '@/console/router'
import { acts } from './acts'
import { findTopic } from './questions'
import { sectionsOf } from './results'

const router = makeRouter()
const firms = [{ kind: '企业', id: '7', title: '同济水泥有限公司', subtitle: '', path: '/sources/7' }]
const first = (text: string, lacked = '') =>
  sectionsOf(text, text.includes('同济') ? { firms } : {}, [], (_, permission) => permission !== lacked)[0]?.results[0]

it.each(acts)('$word has its page and its button', ({ path, button = '' }) => {
  const { matched: [page], path: bare } = router.resolve(path)
  expect(page?.path).toBe(bare)
  expect(readFileSync(`.${/\/src\/.+?\.vue/.exec(String(page?.components?.default))![0]}`, 'utf8')).toContain(button)
})

it('finds acts by everyday words, and only permitted ones', () => {
  const asked = ['举报', '新增一件投诉', '新建检查任务', '怎么立案', '交罚款', '改密码', '添加企业']
  expect(asked.map(text => first(text)?.title)).toEqual(['登记举报', '登记举报', '新建任务', '提请立案', '登记缴款', '修改密码', '新增企业'])
  expect(first('青山 登记缴款')?.path).toBe(`/fines?state=owing&q=${encodeURIComponent('青山')}`)
  expect([first('发起检查')?.act?.button, first('新建任务', 'dispatchTasks')?.act]).toEqual(['新建任务', undefined])
  expect(first('发起检查', 'dispatchTasks')?.below).toContain('由执法负责人办理')
})

it('leads from a firm and a topic to that page, and from a question of amounts to the figures', () => {
  expect(['同济水泥 许可证', '同济水泥的排污许可证', '排放口 同济水泥'].map(text => [findTopic(text)?.firm, first(text)?.path]))
    .toEqual([['同济水泥', '/permits/7'], ['同济水泥', '/permits/7'], ['同济水泥', '/sources/7?part=outlets']])
  expect(['同济水泥 在线数据', '同济水泥 在线监测', '同济水泥 上次检查'].map(text => `${findTopic(text)?.firm} ${findTopic(text)?.title}`))
    .toEqual(['同济水泥 实时数据', '同济水泥 实时数据', '同济水泥 检查记录'])
  expect(['新建检查任务', '信访举报'].map(findTopic)).toEqual([undefined, undefined])
  expect(['本月检查了多少家', '上个月罚了多少', '焚烧秸秆罚多少'].map(text => first(text)?.path)).toEqual(['/analysis', '/analysis?period=lastMonth', undefined])
})

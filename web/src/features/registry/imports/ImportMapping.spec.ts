import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import type { Schemas } from '@/api/served'
import ImportMapping from './ImportMapping.vue'

const view = {
  head: 1, firstRows: [], headings: [], unread: [], sheets: [''], facts: {},
  sheet: { name: '', rows: [{ number: 1, cells: ['甲'], part: 'heading', remark: '' }], merged: [], omitted: 0 },
  columns: [{ title: '报表', hint: '', required: true, choices: ['污染源', '案件'], offers: [] }],
} as unknown as Schemas['ImportColumnsView']
const shown = (known: Record<string, unknown>) => mount(ImportMapping, { props: { view, busy: false, known } })

describe('what a file lacks', () => {
  it('is not asked where the page that led here knows it', async () => {
    const mapping = shown({ 报表: '案件' })
    await mapping.get('.head button').trigger('click')
    expect(mapping.emitted('confirm')).toEqual([[{ choices: [], given: { 报表: '案件' }, remember: true }]])
  })

  it('is asked where the address names none of the choices', () => {
    expect(shown({ 报表: '别的' }).text()).toContain('缺少必填列：报表')
  })
})

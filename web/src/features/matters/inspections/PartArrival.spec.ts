import { mount } from '@vue/test-utils'
import { ElInput } from 'element-plus'
import { expect, it } from 'vitest'
import PartArrival from './PartArrival.vue'
import type { RecordContent, RecordFileView } from './record'

it('gives nobody the telephone of the person who stood there before', () => {
  const content = { siteContact: '柏国', siteContactPhone: '13900000001', siteContactIdentity: '' } as RecordContent
  const form = mount(PartArrival, { props: { file: { crew: [] } as unknown as RecordFileView, modelValue: content, startedAt: '' } })
  const name = form.findAllComponents(ElInput).find(input => input.props('modelValue') === '柏国')!
  name.vm.$emit('change', '王川')
  expect(content.siteContactPhone).toBe('')
  content.siteContactPhone = '13800000002'
  name.vm.$emit('change', '王小川')
  expect(content.siteContactPhone).toBe('13800000002')
})

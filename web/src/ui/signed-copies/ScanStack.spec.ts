import { flushPromises, mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import ScanStack from './ScanStack.vue'
import type { PaperCopies } from './useSignedCopies'

const [open, blocked] = [{ paperId: 'a' }, { paperId: 'b', blocked: '文书已作废' }] as [PaperCopies, PaperCopies]
const show = (...papers: PaperCopies[]) => mount(ScanStack, { props: { papers }, global: { stubs: { ScanStackForm: true } } })

it('is offered only if one of the papers takes a scan', () => {
  expect([show(), show(blocked), show(blocked, open)].map(stack => stack.find('button').exists())).toEqual([false, false, true])
})

it('has the list read again when the dialog closes, and keeps the dialog after its last paper is done', async () => {
  const stack = show(open)
  await stack.get('button').trigger('click')
  await stack.setProps({ papers: [blocked] })
  expect(stack.emitted('changed')).toBeUndefined()
  stack.getComponent({ name: 'ScanStackForm' }).vm.$emit('update:open', false)
  await flushPromises()
  expect(stack.emitted('changed')).toHaveLength(1)
})

import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { defineComponent, h, KeepAlive, ref } from 'vue'
import ActionDialog from './ActionDialog.vue'
import FormDrawer from './FormDrawer.vue'
import FormPage from './FormPage.vue'
import { confirmAction } from './feedback'

vi.mock('./feedback', () => ({ confirmAction: vi.fn(async () => false) }))

const cancel = () => [...document.querySelectorAll<HTMLElement>('.end button')].at(-1)!
const field = () => document.querySelector<HTMLInputElement>('.end')!.parentElement!.querySelector('input')!
async function type(text: string) {
  field().value = text
  field().dispatchEvent(new Event('input', { bubbles: true }))
  await flushPromises()
}

const boxes = {
  'a dialog': (open: { value: boolean }) => h(ActionDialog<{ reason: string }>, {
    'modelValue': { reason: '' }, 'title': '退回', 'verb': '退回', 'save': async () => {},
    'open': open.value, 'onUpdate:open': (now: boolean) => { open.value = now },
  }, { default: () => h('input') }),
  'a drawer': (open: { value: boolean }) => h(FormDrawer, {
    'title': '新增', 'modelValue': open.value, 'onUpdate:modelValue': (now: boolean) => { open.value = now },
  }, {
    default: ({ close }: { close: () => void }) => h(FormPage<{ reason: string }>, {
      name: '', modelValue: { reason: '' }, save: async () => {}, onCancel: close,
    }, { default: () => h('input') }),
  }),
}

it.each(Object.entries(boxes))('%s closes at once when nothing was typed, and asks before typed text is lost', async (_, draw) => {
  const open = ref(true)
  const shown = mount(defineComponent(() => () => draw(open)), { attachTo: document.body })
  await flushPromises()
  cancel().click()
  await flushPromises()
  expect([open.value, vi.mocked(confirmAction).mock.calls.length]).toEqual([false, 0])

  open.value = true
  await flushPromises()
  await type('群众反映')
  cancel().click()
  await flushPromises()
  expect([open.value, vi.mocked(confirmAction).mock.calls.length]).toEqual([true, 1])

  vi.mocked(confirmAction).mockResolvedValueOnce(true)
  cancel().click()
  await flushPromises()
  expect(open.value).toBe(false)
  vi.mocked(confirmAction).mockClear()
  shown.unmount()
})

it.each(Object.entries(boxes))('%s goes with its page, but stays and asks before a reload once something was typed', async (_, draw) => {
  const [open, inFront] = [ref(true), ref(true)]
  const Page = defineComponent(() => () => draw(open))
  const shown = mount(() => h(KeepAlive, [inFront.value ? h(Page) : h('p')]), { attachTo: document.body })
  for (const text of ['', '群众反映']) {
    open.value = inFront.value = true
    await flushPromises()
    if (text) await type(text)
    inFront.value = false
    await flushPromises()
    expect([open.value, !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))]).toEqual([Boolean(text), Boolean(text)])
  }
  shown.unmount()
})

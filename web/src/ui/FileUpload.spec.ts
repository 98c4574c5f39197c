import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { defineComponent, h, ref } from 'vue'
import { Problem } from '@/api/problem'
import type { StoredFile } from '@/api/served'
import { upload } from '@/api/upload'
import FileUpload from './FileUpload.vue'
import FormPage from './FormPage.vue'
import { confirmAction } from './feedback'
import { useClosing } from './uploads'

vi.mock('@/api/upload', () => ({ upload: vi.fn() }))
vi.mock('./feedback', () => ({ confirmAction: vi.fn(async () => false) }))

const stored = (name: string): StoredFile => ({ id: name, name, size: 3, type: 'image/png', sha256: 'a'.repeat(64) }) as StoredFile
let ends: { done: (file: StoredFile) => void, fail: (why: unknown) => void, signal?: AbortSignal }[]
beforeEach(() => {
  ends = []
  vi.mocked(upload).mockImplementation((_file, _name, _progress, signal) => new Promise((done, fail) => { ends.push({ done, fail, signal }) }))
})

function show() {
  const save = vi.fn(async () => {})
  const closed = vi.fn()
  const files = ref<StoredFile[]>([])
  const form = mount(defineComponent(() => {
    const close = useClosing(closed)
    const field = () => h(FileUpload, { 'modelValue': files.value, 'onUpdate:modelValue': now => { files.value = now } })
    return () => h(FormPage<object>, { name: '', modelValue: {}, save, onCancel: close }, { default: field })
  }), { attachTo: document.body })
  const choose = async (...names: string[]) => {
    const input = form.find('input[type=file]')
    Object.defineProperty(input.element, 'files', { value: names.map(name => new File(['abc'], name)), configurable: true })
    await input.trigger('change')
  }
  const submit = async () => { await form.find('form').trigger('submit'); await flushPromises() }
  return { form, files, save, closed, choose, submit }
}

it('a form is not sent while a file is on its way, says so, and is sent with the file once it is there', async () => {
  const { form, files, save, choose, submit } = show()
  await choose('现场.png')
  await submit()
  expect(save).not.toHaveBeenCalled()
  expect(form.find('[role=status]').text()).toBe('1 个文件正在上传')
  expect(form.find('button[type=submit]').attributes('disabled')).toBeDefined()
  ends[0]!.done(stored('现场.png'))
  await flushPromises()
  await submit()
  expect(files.value.map(file => file.name)).toEqual(['现场.png'])
  expect(save).toHaveBeenCalledOnce()
})

it('a file that failed holds the form until it is sent again or removed', async () => {
  const { form, save, choose, submit } = show()
  await choose('现场.png', '记录.png')
  ends[0]!.fail(new Problem(0, 'offline', '连接中断', '', {}))
  ends[1]!.done(stored('记录.png'))
  await flushPromises()
  await submit()
  expect(save).not.toHaveBeenCalled()
  expect(form.find('[role=status]').text()).toContain('1 个文件上')
  await form.findAll('li.bad button').at(-1)!.trigger('click')
  await submit()
  expect(save).toHaveBeenCalledOnce()
})

it('closing asks while a file is on its way; a file given up stops going', async () => {
  const { form, closed, choose } = show()
  const cancel = () => form.findAll('footer button').at(-1)!.trigger('click')
  await choose('现场.png')
  await cancel()
  await flushPromises()
  expect(vi.mocked(confirmAction).mock.lastCall?.[0]).toContain('1 个文件正在上传')
  expect(closed).not.toHaveBeenCalled()
  await form.find('button[aria-label="不上传 现场.png"]').trigger('click')
  expect(ends[0]!.signal?.aborted).toBe(true)
  await cancel()
  await flushPromises()
  expect(closed).toHaveBeenCalledOnce()
})

it('a field with a limit of its own names only that one, and does not send a larger file', async () => {
  const field = mount(FileUpload, { props: { modelValue: [], mostBytes: 5 << 20 } })
  expect(field.text().match(/[\d.]+ MB/g)?.map(Number.parseFloat)).toEqual([5])
  const input = field.find('input[type=file]')
  Object.defineProperty(input.element, 'files', { value: [new File([new Uint8Array(6 << 20)], '报表.xlsx')] })
  await input.trigger('change')
  expect(field.text()).toContain('超过上限')
  expect(ends).toEqual([])
})

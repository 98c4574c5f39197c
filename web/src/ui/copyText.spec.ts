import { expect, it, onTestFinished, vi } from 'vitest'
import { copyText } from './copyText'

it('copies on a page without TLS, and says so only when it did', async () => {
  vi.stubGlobal('navigator', { userAgent: '' })
  onTestFinished(() => document.body.replaceChildren())
  document.execCommand = () => false
  await copyText('qjk_1')
  expect(document.body.textContent).toContain('Ctrl+C')
  expect(document.body.textContent).not.toContain('已复制')

  const setData = vi.fn()
  document.execCommand = () => document.dispatchEvent(Object.assign(new Event('copy'), { clipboardData: { setData } }))
  await copyText('qjk_2')
  expect(setData.mock.calls).toEqual([['text/plain', 'qjk_2']])
  expect(document.body.textContent).toContain('已复制')
})

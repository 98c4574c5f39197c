import { flushPromises, mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { ref } from 'vue'
import { useFollowingLoad } from './useLoad'

it('asks once more when the values that the request reads change, and no more after the page is closed', async () => {
  const [year, page] = [ref(2026), ref(1)]
  const asked: string[] = []
  const shown = mount({
    setup() {
      const load = useFollowingLoad(async () => asked.push(`${year.value}/${page.value}`))
      return () => load.data.value
    },
  })
  year.value = 2027
  page.value = 2
  await flushPromises()
  expect(shown.text()).toBe('2')
  shown.unmount()
  page.value = 3
  await flushPromises()
  expect(asked).toEqual(['2026/1', '2027/2'])
})

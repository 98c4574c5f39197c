import { shallowMount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import DeadlineTag from './DeadlineTag.vue'
import DetailPage from './DetailPage.vue'

vi.stubGlobal('ResizeObserver', class { observe = vi.fn(); disconnect = vi.fn() })

const showsClock = (due: string | null, done: boolean) =>
  shallowMount(DetailPage, { props: { title: '行政拘留移送', state: { word: '待批准' }, sections: [], due, done } }).findComponent(DeadlineTag).exists()

it('shows a clock in its head while one runs, and leaves it to the state whether the thing is over', () => {
  expect([showsClock('2026-10-09', false), showsClock('2026-10-09', true), showsClock(null, true)]).toEqual([true, false, false])
})

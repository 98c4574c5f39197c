import { flushPromises, mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { defineComponent, h } from 'vue'
import ActionButtons from './ActionButtons.vue'
import LoadState from './LoadState.vue'
import { useLoad } from './useLoad'

interface Thing { version: number, refused?: string }

it.each([[undefined, [1, 2]], ['已经形成记录', [1]]])('holds a press until the page has the new version (refused then: %s)', async (refused, expected) => {
  let answer: (thing: Thing) => void = () => {}
  const load = useLoad(() => new Promise<Thing>(given => { answer = given }), false)
  load.data.value = { version: 1 }
  const sent: number[] = []
  const page = mount(defineComponent(() => () => h(LoadState<Thing>, { load }, {
    default: ({ data }: { data: Thing }) => h(ActionButtons, {
      acts: [{ key: 'conclude', word: '形成记录', refused: data.refused }], onAct: () => { sent.push(data.version) },
    }),
  })))
  await page.find('button').trigger('click')

  void load.reload()
  await page.find('button').trigger('click')
  await page.find('button').trigger('click')
  answer({ version: 2, refused })
  await flushPromises()

  expect(sent).toEqual(expected)
})

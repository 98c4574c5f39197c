import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { declaredWith } from './catalogue'

/** What the server keeps about the menu: the person's favourites, and the parts that the bureau has switched off. */
export const useMenuChoices = defineStore('menuChoices', () => {
  const kept = shallowRef<Schemas['MenuChoices']>()
  // A favourite is stored by the page that was first in its function at the time.
  const favourites = computed(() => [...new Set(kept.value?.favourites.map(path => declaredWith(path)?.paths[0] ?? path))])
  const off = computed(() => kept.value?.off ?? [])
  /** The post may change what holds for the whole installation; a county's administrator may only read it. */
  const whole = computed(() => kept.value?.coversInstallation ?? false)
  /** The bureau has said that it has none, and has no outlet yet. */
  const noLoggers = computed(() => kept.value?.noLoggers ?? false)
  const smallOffice = computed(() => kept.value?.smallOffice ?? false)
  const firstDay = computed(() => kept.value?.firstDay)
  const assistant = computed(() => kept.value?.assistant ?? false)
  const assistantLog = computed(() => kept.value?.assistantLog ?? false)
  /** The roles that hold a permission. */
  const rolesOf = (permission: string | undefined) => kept.value?.roles.filter(one => one.duties.some(each => each === permission)).map(one => one.role) ?? []

  // Without an answer the menu is that of the post, whole.
  const load = () => get('/api/menu').then(now => { kept.value = now }, () => {})

  async function keep(paths: string[]) {
    await call('PUT', '/api/menu/favourites', { paths })
    if (kept.value) kept.value = { ...kept.value, favourites: paths }
  }
  const toggle = (key: string) => keep(favourites.value.includes(key) ? favourites.value.filter(one => one !== key) : [...favourites.value, key])

  return { favourites, off, whole, noLoggers, smallOffice, firstDay, assistant, assistantLog, rolesOf, load, keep, toggle }
})
